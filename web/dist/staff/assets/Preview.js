import{En as e,Hr as t,Mt as n,Vr as r,Wr as i,ci as a,i as o,ii as s,n as c,qr as l,r as u,ri as d,si as f,t as p,vt as m,wr as h}from"./shared.js";import{J as g,M as _,Y as v,at as y,b,q as x,tt as S,y as C}from"./words.js";import{a as w,t as T}from"./Link.js";import{n as E}from"./Copy.js";import{t as D}from"./Notice.js";import{f as O,l as k}from"./Fields.js";var A=t({snippet:`Widget snippet`,"snippet.explain":`Paste this line into each page that should offer the chat.`,"snippet.open":`Try it in a new tab`,"snippet.local":`This address works only on the computer that runs Holdfast. For your website, ask the person who installed it for a public one.`,"snippet.setUrl":`Enter the public URL`,"preview.applyFirst":`The preview returns when you apply or discard your change.`,noPublicUrl:`Set the public URL to see the widget and get the snippet for your website`,preview:`Live preview`,"preview.closed":`While closed`,"preview.loading":`Loading the widget from {url}. If it does not appear, check the public URL.`,"logo.choose":`Choose an image`,"logo.replace":`Replace`,"logo.current":`The current logo`,"logo.tooLarge":`The file is larger than 5 MB. Choose a smaller one.`,"logo.invalid":`This file is not an image. Choose a PNG, JPEG, WebP or SVG file.`,"color.pick":`Pick a color`,"question.number":`Question {number}`,"question.add":`Add a question`,"question.new":`New question`,"question.email":`Email address`,"question.phone":`Phone number`,"answers.inFlow":`This adds or removes the bot's step in the service's flow.`,"answers.shared":`The change also applies to {services}.`,"answers.open":`Open the flow`,"hours.always":`Always open`,"hours.new":`New opening hours`,"hours.edit":`Edit these hours`,"hours.shared":`Changes apply to every service and flow that uses these hours.`},{de:()=>r(()=>import(`./service-de.js`),[],import.meta.url)})
,j=16384
,[M,N]=[240,72]
,P=e=>new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t(String(r.result)),r.onerror=()=>n(r.error),r.readAsDataURL(e)
})
;async function F(e){let t=new Image
;t.src=await P(e),await t.decode();
let n=t.naturalWidth/t.naturalHeight||1
;for(let r=Math.min(N,M/n)
;;r*=.8){let i=Object.assign(document.createElement(`canvas`),{width:Math.ceil(r*n),height:Math.ceil(r)})
,a=i.getContext(`2d`)
;if(!a)throw Error(`the browser provides no canvas`);a.imageSmoothingQuality=`high`,a.drawImage(t,0,0,i.width,i.height);
let o=i.toDataURL(e.type===`image/jpeg`?e.type:`image/png`,.92)
;if(o.length<=j)return o}}
var I=`#0b5f74`
,L={"appearance.logo":function({value:t,label:n,input:r,onChange:i}){let o=l(``)
,s=d(i)
;s.current=i;
let c=({currentTarget:e})=>{let t=e.files?.[0]
;e.value=``,o.value=t&&t.size>5e6?A(`logo.tooLarge`):``,t&&!o.value&&F(t).then(e=>s.current(e),()=>o.value=A(`logo.invalid`))
}
,u=String(t??``)
;return e(a,{children:[e(`div`,{class:`row wrap service-logo`,children:[u.startsWith(`data:`)?e(`img`,{src:u,alt:A(`logo.current`)}):u&&e(`span`,{class:`cut`,children:u}),e(`span`,{class:`button`,children:[A(u?`logo.replace`:`logo.choose`),e(`input`,{...r,type:`file`,accept:`image/*`,onChange:c})]}),u&&e(O,{label:n,onRemove:()=>i(void 0)})]}),e(m,{text:o.value})]})},"appearance.accent":function({value:t,input:n,onChange:r}){let i=c(String(t))
,a=({currentTarget:e})=>r(e.value.trim().replace(/^[\da-f]{6}$/i,`#$&`)||void 0)
;return e(`div`,{class:`row`,children:[e(`input`,{type:`color`,class:`field service-color`,"aria-label":A(`color.pick`),value:i?o(i):I,onInput:a}),e(`input`,{...n,class:`field short`,autocomplete:`off`,placeholder:I,value:String(t??``),onInput:a})]})}}
;function R(e,t){if(!S(e))return String(e??``);let n=[t.toLowerCase(),t.slice(0,2),``,`en`,...Object.keys(e)]
;return String(n.map(t=>e[t]).find(Boolean)??``)}
function z({name:e=``,label:t=e,kind:n=`text`,required:r,choices:i},a){return{name:String(e),label:R(t,a),kind:String(n).toLowerCase(),required:x(r),choices:g(i).map(String)}}
function B(e,t,n){let r=e=>R(e,n)||null
,{logo:i,accent:a,headline:o}=v(t.appearance)
;return{service:e,title:h(e,r(t.title)??e),appearance:{logo:r(i),accent:r(a),headline:r(o)},fields:g(t.fields).map(e=>z(v(e),n)),greeting:r(t.greeting)?.replace(/\{[{%].*?[%}]\}/gs,``)??null,open:!0,opens_at:null,identity:!1,async:x(t.async),leave_message:x(t.leave_message)}}
var V=/^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])([:/]|$)/
;function H(e){let t=_.data.value?.public_url
;return t&&`${t}/chat?${new URLSearchParams({service:e,language:i.value})}`}
var U=()=>e(D,{children:e(T,{to:{section:`messaging`,field:`public_url`},children:A(`noPublicUrl`)})})
;function W({service:t}){let n=_.data.value?.public_url
;return n?e(`div`,{class:`admin-rows`,children:[e(`p`,{class:`soft`,children:[A(`snippet.explain`),` `,e(`a`,{href:H(t),target:`_blank`,rel:`noreferrer`,children:A(`snippet.open`)})]}),e(E,{label:A(`snippet`),text:`<script src="${n}/chat.js" data-service="${t}" async><\/script>`}),V.test(n)&&e(D,{children:[A(`snippet.local`),` `,e(T,{to:{section:`messaging`,field:`public_url`},children:A(`snippet.setUrl`)})]})]}):null}
function G({title:t,address:n,message:r}){let i=d(null)
,a=l(0)
;s(()=>{let e=({source:e,data:t})=>{e===i.current?.contentWindow&&t?.holdfast===`ready`&&(a.value+=1)
}
;return addEventListener(`message`,e),()=>removeEventListener(`message`,e)},[]),f(()=>{a.value>0&&i.current?.contentWindow?.postMessage(r,n)
},[a.value,JSON.stringify(r)]);
let{hasSecrets:o,applied:c}=w()
,u=!C.value&&!o.value&&!c.value?.keys.length
;return f(()=>{u&&location.reload()
},[u]),C.value?e(`div`,{class:`service-frame`,children:[a.value===0&&e(`p`,{class:`soft`,children:A(`preview.loading`,{url:_.data.value?.public_url??``})}),e(`iframe`,{ref:i,title:t,src:n,hidden:a.value===0})]}):e(`div`,{class:`service-frame`,children:!u&&e(`p`,{class:`soft`,children:A(`preview.applyFirst`)})})}
function K({name:t,values:r}){let a=l(!1)
,o=H(p)
,s=r.hours!==void 0
,d=B(t,r,i.value)
,f={...d,open:!(s&&a.value),reply_by_email:d.leave_message&&b(`mail`)>0}
;if(!o)return e(U,{});let m=c(d.appearance?.accent??``)
,h=y(r,[`appearance`,`side`])===`start`
;return e(`section`,{class:`service-preview ${h?`start`:``}`,"aria-label":A(`preview`),children:[e(`div`,{class:`row`,children:[e(`b`,{class:`grow`,children:A(`preview`)}),s&&e(k,{checked:a.value,onToggle:()=>a.value=!a.value,children:A(`preview.closed`)})]}),e(G,{title:A(`preview`),address:o,message:{holdfast:`preview`,service:f}},o),e(`span`,{class:`face big ours`,"aria-hidden":`true`,style:m?{background:`rgb(${m})`,color:u(m)}:{},children:e(n,{size:`large`})})]})}
export{H as a,A as c,G as i,K as n,R as o,W as r,L as s,U as t};