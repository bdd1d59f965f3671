import{$r as e,Br as t,En as n,Lr as r,Mt as i,Rr as a,Ur as o,br as s,ei as c,i as l,ii as u,n as d,r as f,ri as p,t as m,vt as h}from"./shared.js";import{J as g,K as _,b as v,et as y,it as b,j as x,q as S,y as C}from"./words.js";import{a as w,t as T}from"./Link.js";import{n as E}from"./Copy.js";import{t as D}from"./Notice.js";import{c as O,u as k}from"./Fields.js";var A=a({snippet:`Widget snippet`,"snippet.explain":`Paste this line into each page that should offer the chat.`,"snippet.open":`Try it in a new tab`,"snippet.local":`This address works only on the computer that runs Holdfast. For your website, ask the person who installed it for a public one.`,"snippet.setUrl":`Enter the public URL`,"preview.applyFirst":`The preview returns when you apply or discard your change.`,noPublicUrl:`Set the public URL to see the widget and get the snippet for your website`,preview:`Live preview`,"preview.closed":`While closed`,"preview.loading":`Loading the widget from {url}. If it does not appear, check the public URL.`,"logo.choose":`Choose an image`,"logo.replace":`Replace`,"logo.current":`The current logo`,"logo.tooLarge":`The file is larger than 5 MB. Choose a smaller one.`,"logo.invalid":`This file is not an image. Choose a PNG, JPEG, WebP or SVG file.`,"color.pick":`Pick a color`,"question.number":`Question {number}`,"question.add":`Add a question`,"question.new":`New question`,"question.email":`Email address`,"question.phone":`Phone number`,"answers.inFlow":`This adds or removes the bot's step in the service's flow.`,"answers.shared":`The change also applies to {services}.`,"answers.open":`Open the flow`,"hours.always":`Always open`,"hours.new":`New opening hours`,"hours.edit":`Edit these hours`,"hours.shared":`Changes apply to every service and flow that uses these hours.`},{de:()=>r(()=>import(`./service-de.js`),[],import.meta.url)})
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
,L={"appearance.logo":function({value:t,label:r,input:i,onChange:a}){let s=o(``)
,c=e(a)
;c.current=a;
let l=({currentTarget:e})=>{let t=e.files?.[0]
;e.value=``,s.value=t&&t.size>5e6?A(`logo.tooLarge`):``,t&&!s.value&&F(t).then(e=>c.current(e),()=>s.value=A(`logo.invalid`))
}
,d=String(t??``)
;return n(u,{children:[n(`div`,{class:`row wrap service-logo`,children:[d.startsWith(`data:`)?n(`img`,{src:d,alt:A(`logo.current`)}):d&&n(`span`,{class:`cut`,children:d}),n(`span`,{class:`button`,children:[A(d?`logo.replace`:`logo.choose`),n(`input`,{...i,type:`file`,accept:`image/*`,onChange:l})]}),d&&n(k,{label:r,onRemove:()=>a(void 0)})]}),n(h,{text:s.value})]})},"appearance.accent":function({value:e,input:t,onChange:r}){let i=d(String(e))
,a=({currentTarget:e})=>r(e.value.trim().replace(/^[\da-f]{6}$/i,`#$&`)||void 0)
;return n(`div`,{class:`row`,children:[n(`input`,{type:`color`,class:`field service-color`,"aria-label":A(`color.pick`),value:i?l(i):I,onInput:a}),n(`input`,{...t,class:`field short`,autocomplete:`off`,placeholder:I,value:String(e??``),onInput:a})]})}}
;function R(e,t){if(!y(e))return String(e??``);let n=[t.toLowerCase(),t.slice(0,2),``,`en`,...Object.keys(e)]
;return String(n.map(t=>e[t]).find(Boolean)??``)}
function z({name:e=``,label:t=e,kind:n=`text`,required:r,choices:i},a){return{name:String(e),label:R(t,a),kind:String(n).toLowerCase(),required:_(r),choices:S(i).map(String)}}
function B(e,t,n){let r=e=>R(e,n)||null
,{logo:i,accent:a,headline:o}=g(t.appearance)
;return{service:e,title:s(e,r(t.title)??e),appearance:{logo:r(i),accent:r(a),headline:r(o)},fields:S(t.fields).map(e=>z(g(e),n)),greeting:r(t.greeting)?.replace(/\{[{%].*?[%}]\}/gs,``)??null,open:!0,opens_at:null,identity:!1,async:_(t.async),leave_message:_(t.leave_message)}}
var V=/^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])([:/]|$)/
;function H(e){let n=x.data.value?.public_url
;return n&&`${n}/chat?${new URLSearchParams({service:e,language:t.value})}`}
var U=()=>n(D,{children:n(T,{to:{section:`messaging`,field:`public_url`},children:A(`noPublicUrl`)})})
;function W({service:e}){let t=x.data.value?.public_url
;return t?n(`div`,{class:`admin-rows`,children:[n(`p`,{class:`soft`,children:[A(`snippet.explain`),` `,n(`a`,{href:H(e),target:`_blank`,rel:`noreferrer`,children:A(`snippet.open`)})]}),n(E,{label:A(`snippet`),text:`<script src="${t}/chat.js" data-service="${e}" async><\/script>`}),V.test(t)&&n(D,{children:[A(`snippet.local`),` `,n(T,{to:{section:`messaging`,field:`public_url`},children:A(`snippet.setUrl`)})]})]}):null}
function G({title:t,address:r,message:i}){let a=e(null)
,s=o(0)
;c(()=>{let e=({source:e,data:t})=>{e===a.current?.contentWindow&&t?.holdfast===`ready`&&(s.value+=1)
}
;return addEventListener(`message`,e),()=>removeEventListener(`message`,e)},[]),p(()=>{s.value>0&&a.current?.contentWindow?.postMessage(i,r)
},[s.value,JSON.stringify(i)]);
let{hasSecrets:l,applied:u}=w()
,d=!C.value&&!l.value&&!u.value?.keys.length
;return p(()=>{d&&location.reload()
},[d]),C.value?n(`div`,{class:`service-frame`,children:[s.value===0&&n(`p`,{class:`soft`,children:A(`preview.loading`,{url:x.data.value?.public_url??``})}),n(`iframe`,{ref:a,title:t,src:r,hidden:s.value===0})]}):n(`div`,{class:`service-frame`,children:!d&&n(`p`,{class:`soft`,children:A(`preview.applyFirst`)})})}
function K({name:e,values:r}){let a=o(!1)
,s=H(m)
,c=r.hours!==void 0
,l=B(e,r,t.value)
,u={...l,open:!(c&&a.value),reply_by_email:l.leave_message&&v(`mail`)>0}
;if(!s)return n(U,{});let p=d(l.appearance?.accent??``)
,h=b(r,[`appearance`,`side`])===`start`
;return n(`section`,{class:`service-preview ${h?`start`:``}`,"aria-label":A(`preview`),children:[n(`div`,{class:`row`,children:[n(`b`,{class:`grow`,children:A(`preview`)}),c&&n(O,{checked:a.value,onToggle:()=>a.value=!a.value,children:A(`preview.closed`)})]}),n(G,{title:A(`preview`),address:s,message:{holdfast:`preview`,service:u}},s),n(`span`,{class:`face big ours`,"aria-hidden":`true`,style:p?{background:`rgb(${p})`,color:f(p)}:{},children:n(i,{size:`large`})})]})}
export{H as a,A as c,G as i,K as n,R as o,W as r,L as s,U as t};