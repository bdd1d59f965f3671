import{En as e,Er as t,Kr as n,Mt as r,Ur as i,Wr as a,Yr as o,ai as s,i as c,li as l,n as u,oi as d,r as f,t as p,ui as m,vt as h}from"./shared.js";import{J as g,K as _,b as v,et as y,it as b,j as x,q as S,y as C}from"./words.js";import{a as w,t as T}from"./Link.js";import{n as E}from"./Copy.js";import{t as D}from"./Notice.js";import{f as O,l as k}from"./Fields.js";var A=a({snippet:`Widget snippet`,"snippet.explain":`Paste this line into each page that should offer the chat.`,"snippet.open":`Try it in a new tab`,"snippet.local":`This address works only on the computer that runs Holdfast. For your website, ask the person who installed it for a public one.`,"snippet.setUrl":`Enter the public URL`,"preview.applyFirst":`The preview returns when you apply or discard your change.`,noPublicUrl:`Set the public URL to see the widget and get the snippet for your website`,preview:`Live preview`,"preview.closed":`While closed`,"preview.loading":`Loading the widget from {url}. If it does not appear, check the public URL.`,"logo.choose":`Choose an image`,"logo.replace":`Replace`,"logo.current":`The current logo`,"logo.tooLarge":`The file is larger than 5 MB. Choose a smaller one.`,"logo.invalid":`This file is not an image. Choose a PNG, JPEG, WebP or SVG file.`,"color.pick":`Pick a color`,"question.number":`Question {number}`,"question.add":`Add a question`,"question.new":`New question`,"question.email":`Email address`,"question.phone":`Phone number`,"answers.inFlow":`This adds or removes the bot's step in the service's flow.`,"answers.shared":`The change also applies to {services}.`,"answers.open":`Open the flow`,"hours.always":`Always open`,"hours.new":`New opening hours`,"hours.edit":`Edit these hours`,"hours.shared":`Changes apply to every service and flow that uses these hours.`},{de:()=>i(()=>import(`./service-de.js`),[],import.meta.url)})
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
,L={"appearance.logo":function({value:t,label:n,input:r,onChange:i}){let a=o(``)
,c=s(i)
;c.current=i;
let l=({currentTarget:e})=>{let t=e.files?.[0]
;e.value=``,a.value=t&&t.size>5e6?A(`logo.tooLarge`):``,t&&!a.value&&F(t).then(e=>c.current(e),()=>a.value=A(`logo.invalid`))
}
,u=String(t??``)
;return e(m,{children:[e(`div`,{class:`row wrap service-logo`,children:[u.startsWith(`data:`)?e(`img`,{src:u,alt:A(`logo.current`)}):u&&e(`span`,{class:`cut`,children:u}),e(`span`,{class:`button`,children:[A(u?`logo.replace`:`logo.choose`),e(`input`,{...r,type:`file`,accept:`image/*`,onChange:l})]}),u&&e(O,{label:n,onRemove:()=>i(void 0)})]}),e(h,{text:a.value})]})},"appearance.accent":function({value:t,input:n,onChange:r}){let i=u(String(t))
,a=({currentTarget:e})=>r(e.value.trim().replace(/^[\da-f]{6}$/i,`#$&`)||void 0)
;return e(`div`,{class:`row`,children:[e(`input`,{type:`color`,class:`field service-color`,"aria-label":A(`color.pick`),value:i?c(i):I,onInput:a}),e(`input`,{...n,class:`field short`,autocomplete:`off`,placeholder:I,value:String(t??``),onInput:a})]})}}
;function R(e,t){if(!y(e))return String(e??``);let n=[t.toLowerCase(),t.slice(0,2),``,`en`,...Object.keys(e)]
;return String(n.map(t=>e[t]).find(Boolean)??``)}
function z({name:e=``,label:t=e,kind:n=`text`,required:r,choices:i},a){return{name:String(e),label:R(t,a),kind:String(n).toLowerCase(),required:_(r),choices:S(i).map(String)}}
function B(e,n,r){let i=e=>R(e,r)||null
,{logo:a,accent:o,headline:s}=g(n.appearance)
;return{service:e,title:t(e,i(n.title)??e),appearance:{logo:i(a),accent:i(o),headline:i(s)},fields:S(n.fields).map(e=>z(g(e),r)),greeting:i(n.greeting)?.replace(/\{[{%].*?[%}]\}/gs,``)??null,open:!0,opens_at:null,identity:!1,async:_(n.async),leave_message:_(n.leave_message)}}
var V=/^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])([:/]|$)/
;function H(e){let t=x.data.value?.public_url
;return t&&`${t}/chat?${new URLSearchParams({service:e,language:n.value})}`}
var U=()=>e(D,{children:e(T,{to:{section:`messaging`,field:`public_url`},children:A(`noPublicUrl`)})})
;function W({service:t}){let n=x.data.value?.public_url
;return n?e(`div`,{class:`admin-rows`,children:[e(`p`,{class:`soft`,children:[A(`snippet.explain`),` `,e(`a`,{href:H(t),target:`_blank`,rel:`noreferrer`,children:A(`snippet.open`)})]}),e(E,{label:A(`snippet`),text:`<script src="${n}/chat.js" data-service="${t}" async><\/script>`}),V.test(n)&&e(D,{children:[A(`snippet.local`),` `,e(T,{to:{section:`messaging`,field:`public_url`},children:A(`snippet.setUrl`)})]})]}):null}
function G({title:t,address:n,message:r}){let i=s(null)
,a=o(0)
;d(()=>{let e=({source:e,data:t})=>{e===i.current?.contentWindow&&t?.holdfast===`ready`&&(a.value+=1)
}
;return addEventListener(`message`,e),()=>removeEventListener(`message`,e)},[]),l(()=>{a.value>0&&i.current?.contentWindow?.postMessage(r,n)
},[a.value,JSON.stringify(r)]);
let{hasSecrets:c,applied:u}=w()
,f=!C.value&&!c.value&&!u.value?.keys.length
;return l(()=>{f&&location.reload()
},[f]),C.value?e(`div`,{class:`service-frame`,children:[a.value===0&&e(`p`,{class:`soft`,children:A(`preview.loading`,{url:x.data.value?.public_url??``})}),e(`iframe`,{ref:i,title:t,src:n,hidden:a.value===0})]}):e(`div`,{class:`service-frame`,children:!f&&e(`p`,{class:`soft`,children:A(`preview.applyFirst`)})})}
function K({name:t,values:i}){let a=o(!1)
,s=H(p)
,c=i.hours!==void 0
,l=B(t,i,n.value)
,d={...l,open:!(c&&a.value),reply_by_email:l.leave_message&&v(`mail`)>0}
;if(!s)return e(U,{});let m=u(l.appearance?.accent??``)
,h=b(i,[`appearance`,`side`])===`start`
;return e(`section`,{class:`service-preview ${h?`start`:``}`,"aria-label":A(`preview`),children:[e(`div`,{class:`row`,children:[e(`b`,{class:`grow`,children:A(`preview`)}),c&&e(k,{checked:a.value,onToggle:()=>a.value=!a.value,children:A(`preview.closed`)})]}),e(G,{title:A(`preview`),address:s,message:{holdfast:`preview`,service:d}},s),e(`span`,{class:`face big ours`,"aria-hidden":`true`,style:m?{background:`rgb(${m})`,color:f(m)}:{},children:e(r,{size:`large`})})]})}
export{H as a,A as c,G as i,K as n,R as o,W as r,L as s,U as t};