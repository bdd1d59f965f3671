import{At as e,Fr as t,Ir as n,Qr as r,Rr as i,Vr as a,Zr as o,gt as s,i as c,n as l,ni as u,r as d,t as f,ti as p,vr as m,wn as h}from"./shared.js";import{J as g,K as _,b as v,et as y,it as b,j as x,q as S,y as C}from"./words.js";import{a as w,t as T}from"./Link.js";import{n as E}from"./Copy.js";import{t as D}from"./Notice.js";import{c as O,u as k}from"./Fields.js";var A=n({snippet:`Widget snippet`,"snippet.explain":`Paste this line into each page that should offer the chat.`,"snippet.open":`Try it in a new tab`,"snippet.local":`This address works only on the computer that runs Holdfast. For your website, ask the person who installed it for a public one.`,"snippet.setUrl":`Enter the public URL`,"preview.applyFirst":`The preview returns when you apply or discard your change.`,noPublicUrl:`Set the public URL to see the widget and get the snippet for your website`,preview:`Live preview`,"preview.closed":`While closed`,"preview.loading":`Loading the widget from {url}. If it does not appear, check the public URL.`,"logo.choose":`Choose an image`,"logo.replace":`Replace`,"logo.current":`The current logo`,"logo.tooLarge":`The file is larger than 5 MB. Choose a smaller one.`,"logo.invalid":`This file is not an image. Choose a PNG, JPEG, WebP or SVG file.`,"color.pick":`Pick a color`,"question.number":`Question {number}`,"question.add":`Add a question`,"question.new":`New question`,"question.email":`Email address`,"question.phone":`Phone number`,"answers.inFlow":`This adds or removes the bot's step in the service's flow.`,"answers.shared":`The change also applies to {services}.`,"answers.open":`Open the flow`,"hours.always":`Always open`,"hours.new":`New opening hours`,"hours.edit":`Edit these hours`,"hours.shared":`Changes apply to every service and flow that uses these hours.`},{de:()=>t(()=>import(`./service-de.js`),[],import.meta.url)})
,j=16384
,[M,N]=[240,72]
,P=e=>new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t(String(r.result)),r.onerror=()=>n(r.error),r.readAsDataURL(e)
})
;async function F(e){let t=new Image
;t.src=await P(e),await t.decode();
let n=t.naturalWidth/t.naturalHeight||1
;for(let e=Math.min(N,M/n)
;;e*=.8){let r=Object.assign(document.createElement(`canvas`),{width:Math.ceil(e*n),height:Math.ceil(e)})
,i=r.getContext(`2d`)
;if(!i)throw Error(`the browser provides no canvas`);i.imageSmoothingQuality=`high`,i.drawImage(t,0,0,r.width,r.height);
let a=r.toDataURL(`image/webp`,.92)
;if(a.length<=j)return a}}
var I=`#0b5f74`
,L={"appearance.logo":function({value:e,label:t,input:n,onChange:r}){let i=a(``)
,c=o(r)
;c.current=r;
let l=({currentTarget:e})=>{let t=e.files?.[0]
;e.value=``,i.value=t&&t.size>5e6?A(`logo.tooLarge`):``,t&&!i.value&&F(t).then(e=>c.current(e),()=>i.value=A(`logo.invalid`))
}
,d=String(e??``)
;return h(u,{children:[h(`div`,{class:`row wrap service-logo`,children:[d.startsWith(`data:`)?h(`img`,{src:d,alt:A(`logo.current`)}):d&&h(`span`,{class:`cut`,children:d}),h(`span`,{class:`button`,children:[A(d?`logo.replace`:`logo.choose`),h(`input`,{...n,type:`file`,accept:`image/*`,onChange:l})]}),d&&h(k,{label:t,onRemove:()=>r(void 0)})]}),h(s,{text:i.value})]})},"appearance.accent":function({value:e,input:t,onChange:n}){let r=l(String(e))
,i=({currentTarget:e})=>n(e.value.trim().replace(/^[\da-f]{6}$/i,`#$&`)||void 0)
;return h(`div`,{class:`row`,children:[h(`input`,{type:`color`,class:`field service-color`,"aria-label":A(`color.pick`),value:r?c(r):I,onInput:i}),h(`input`,{...t,class:`field short`,autocomplete:`off`,placeholder:I,value:String(e??``),onInput:i})]})}}
;function R(e,t){if(!y(e))return String(e??``);let n=[t.toLowerCase(),t.slice(0,2),``,`en`,...Object.keys(e)]
;return String(n.map(t=>e[t]).find(Boolean)??``)}
function z({name:e=``,label:t=e,kind:n=`text`,required:r,choices:i},a){return{name:String(e),label:R(t,a),kind:String(n).toLowerCase(),required:_(r),choices:S(i).map(String)}}
function B(e,t,n){let r=e=>R(e,n)||null
,{logo:i,accent:a,headline:o}=g(t.appearance)
;return{service:e,title:m(e,r(t.title)??e),appearance:{logo:r(i),accent:r(a),headline:r(o)},fields:S(t.fields).map(e=>z(g(e),n)),greeting:r(t.greeting)?.replace(/\{[{%].*?[%}]\}/gs,``)??null,open:!0,opens_at:null,identity:!1,async:_(t.async),leave_message:_(t.leave_message)}}
var V=/^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])([:/]|$)/
;function H(e){let t=x.data.value?.public_url
;return t&&`${t}/chat?${new URLSearchParams({service:e,language:i.value})}`}
var U=()=>h(D,{children:h(T,{to:{section:`messaging`,field:`public_url`},children:A(`noPublicUrl`)})})
;function W({service:e}){let t=x.data.value?.public_url
;return t?h(`div`,{class:`admin-rows`,children:[h(`p`,{class:`soft`,children:[A(`snippet.explain`),` `,h(`a`,{href:H(e),target:`_blank`,rel:`noreferrer`,children:A(`snippet.open`)})]}),h(E,{label:A(`snippet`),text:`<script src="${t}/chat.js" data-service="${e}" async><\/script>`}),V.test(t)&&h(D,{children:[A(`snippet.local`),` `,h(T,{to:{section:`messaging`,field:`public_url`},children:A(`snippet.setUrl`)})]})]}):null}
function G({title:e,address:t,message:n}){let i=o(null)
,s=a(0)
;r(()=>{let e=({source:e,data:t})=>{e===i.current?.contentWindow&&t?.holdfast===`ready`&&(s.value+=1)
}
;return addEventListener(`message`,e),()=>removeEventListener(`message`,e)},[]),p(()=>{s.value>0&&i.current?.contentWindow?.postMessage(n,t)
},[s.value,JSON.stringify(n)]);
let{hasSecrets:c,applied:l}=w()
,u=!C.value&&!c.value&&!l.value?.keys.length
;return p(()=>{u&&location.reload()
},[u]),C.value?h(`div`,{class:`service-frame`,children:[s.value===0&&h(`p`,{class:`soft`,children:A(`preview.loading`,{url:x.data.value?.public_url??``})}),h(`iframe`,{ref:i,title:e,src:t,hidden:s.value===0})]}):h(`div`,{class:`service-frame`,children:!u&&h(`p`,{class:`soft`,children:A(`preview.applyFirst`)})})}
function K({name:t,values:n}){let r=a(!1)
,o=H(f)
,s=n.hours!==void 0
,c=B(t,n,i.value)
,u={...c,open:!(s&&r.value),reply_by_email:c.leave_message&&v(`mail`)>0}
;if(!o)return h(U,{});let p=l(c.appearance?.accent??``)
,m=b(n,[`appearance`,`side`])===`start`
;return h(`section`,{class:`service-preview ${m?`start`:``}`,"aria-label":A(`preview`),children:[h(`div`,{class:`row`,children:[h(`b`,{class:`grow`,children:A(`preview`)}),s&&h(O,{checked:r.value,onToggle:()=>r.value=!r.value,children:A(`preview.closed`)})]}),h(G,{title:A(`preview`),address:o,message:{holdfast:`preview`,service:u}},o),h(`span`,{class:`face big ours`,"aria-hidden":`true`,style:p?{background:`rgb(${p})`,color:d(p)}:{},children:h(e,{size:`large`})})]})}
export{H as a,A as c,G as i,K as n,R as o,W as r,L as s,U as t};