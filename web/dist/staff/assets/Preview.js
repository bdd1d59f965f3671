import{Dr as e,En as t,Gr as n,Mt as r,Wr as i,Xr as a,di as o,i as s,n as c,oi as l,qr as u,r as d,si as f,t as p,ui as m,vt as h}from"./shared.js";import{J as g,Y as _,at as v,b as y,j as b,q as x,tt as S,y as C}from"./words.js";import{a as w,t as T}from"./Link.js";import{n as E}from"./Copy.js";import{t as D}from"./Notice.js";import{f as O,l as k}from"./Fields.js";var A=n({snippet:`Widget snippet`,"snippet.explain":`Paste this line into each page that should offer the chat.`,"snippet.open":`Try it in a new tab`,"snippet.local":`This address works only on the computer that runs Holdfast. For your website, ask the person who installed it for a public one.`,"snippet.setUrl":`Enter the public URL`,"preview.applyFirst":`The preview returns when you apply or discard your change.`,noPublicUrl:`Set the public URL to see the widget and get the snippet for your website`,preview:`Live preview`,"preview.closed":`While closed`,"preview.loading":`Loading the widget from {url}. If it does not appear, check the public URL.`,"logo.choose":`Choose an image`,"logo.replace":`Replace`,"logo.current":`The current logo`,"logo.tooLarge":`The file is larger than 5 MB. Choose a smaller one.`,"logo.invalid":`This file is not an image. Choose a PNG, JPEG, WebP or SVG file.`,"color.pick":`Pick a color`,"question.number":`Question {number}`,"question.add":`Add a question`,"question.new":`New question`,"question.email":`Email address`,"question.phone":`Phone number`,"answers.inFlow":`This adds or removes the bot's step in the service's flow.`,"answers.shared":`The change also applies to {services}.`,"answers.open":`Open the flow`,"hours.always":`Always open`,"hours.new":`New opening hours`,"hours.edit":`Edit these hours`,"hours.shared":`Changes apply to every service and flow that uses these hours.`},{de:()=>i(()=>import(`./service-de.js`),[],import.meta.url)})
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
,L={"appearance.logo":function({value:e,label:n,input:r,onChange:i}){let s=a(``)
,c=l(i)
;c.current=i;
let u=({currentTarget:e})=>{let t=e.files?.[0]
;e.value=``,s.value=t&&t.size>5e6?A(`logo.tooLarge`):``,t&&!s.value&&F(t).then(e=>c.current(e),()=>s.value=A(`logo.invalid`))
}
,d=String(e??``)
;return t(o,{children:[t(`div`,{class:`row wrap service-logo`,children:[d.startsWith(`data:`)?t(`img`,{src:d,alt:A(`logo.current`)}):d&&t(`span`,{class:`cut`,children:d}),t(`span`,{class:`button`,children:[A(d?`logo.replace`:`logo.choose`),t(`input`,{...r,type:`file`,accept:`image/*`,onChange:u})]}),d&&t(O,{label:n,onRemove:()=>i(void 0)})]}),t(h,{text:s.value})]})},"appearance.accent":function({value:e,input:n,onChange:r}){let i=c(String(e))
,a=({currentTarget:e})=>r(e.value.trim().replace(/^[\da-f]{6}$/i,`#$&`)||void 0)
;return t(`div`,{class:`row`,children:[t(`input`,{type:`color`,class:`field service-color`,"aria-label":A(`color.pick`),value:i?s(i):I,onInput:a}),t(`input`,{...n,class:`field short`,autocomplete:`off`,placeholder:I,value:String(e??``),onInput:a})]})}}
;function R(e,t){if(!S(e))return String(e??``);let n=[t.toLowerCase(),t.slice(0,2),``,`en`,...Object.keys(e)]
;return String(n.map(t=>e[t]).find(Boolean)??``)}
function z({name:e=``,label:t=e,kind:n=`text`,required:r,choices:i},a){return{name:String(e),label:R(t,a),kind:String(n).toLowerCase(),required:x(r),choices:g(i).map(String)}}
function B(t,n,r){let i=e=>R(e,r)||null
,{logo:a,accent:o,headline:s}=_(n.appearance)
;return{service:t,title:e(t,i(n.title)??t),appearance:{logo:i(a),accent:i(o),headline:i(s)},fields:g(n.fields).map(e=>z(_(e),r)),greeting:i(n.greeting)?.replace(/\{[{%].*?[%}]\}/gs,``)??null,open:!0,opens_at:null,identity:!1,async:x(n.async),leave_message:x(n.leave_message)}}
var V=/^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])([:/]|$)/
;function H(e){let t=b.data.value?.public_url
;return t&&`${t}/chat?${new URLSearchParams({service:e,language:u.value})}`}
var U=()=>t(D,{children:t(T,{to:{section:`messaging`,field:`public_url`},children:A(`noPublicUrl`)})})
;function W({service:e}){let n=b.data.value?.public_url
;return n?t(`div`,{class:`admin-rows`,children:[t(`p`,{class:`soft`,children:[A(`snippet.explain`),` `,t(`a`,{href:H(e),target:`_blank`,rel:`noreferrer`,children:A(`snippet.open`)})]}),t(E,{label:A(`snippet`),text:`<script src="${n}/chat.js" data-service="${e}" async><\/script>`}),V.test(n)&&t(D,{children:[A(`snippet.local`),` `,t(T,{to:{section:`messaging`,field:`public_url`},children:A(`snippet.setUrl`)})]})]}):null}
function G({title:e,address:n,message:r}){let i=l(null)
,o=a(0)
;f(()=>{let e=({source:e,data:t})=>{e===i.current?.contentWindow&&t?.holdfast===`ready`&&(o.value+=1)
}
;return addEventListener(`message`,e),()=>removeEventListener(`message`,e)},[]),m(()=>{o.value>0&&i.current?.contentWindow?.postMessage(r,n)
},[o.value,JSON.stringify(r)]);
let{hasSecrets:s,applied:c}=w()
,u=!C.value&&!s.value&&!c.value?.keys.length
;return m(()=>{u&&location.reload()
},[u]),C.value?t(`div`,{class:`service-frame`,children:[o.value===0&&t(`p`,{class:`soft`,children:A(`preview.loading`,{url:b.data.value?.public_url??``})}),t(`iframe`,{ref:i,title:e,src:n,hidden:o.value===0})]}):t(`div`,{class:`service-frame`,children:!u&&t(`p`,{class:`soft`,children:A(`preview.applyFirst`)})})}
function K({name:e,values:n}){let i=a(!1)
,o=H(p)
,s=n.hours!==void 0
,l=B(e,n,u.value)
,f={...l,open:!(s&&i.value),reply_by_email:l.leave_message&&y(`mail`)>0}
;if(!o)return t(U,{});let m=c(l.appearance?.accent??``)
,h=v(n,[`appearance`,`side`])===`start`
;return t(`section`,{class:`service-preview ${h?`start`:``}`,"aria-label":A(`preview`),children:[t(`div`,{class:`row`,children:[t(`b`,{class:`grow`,children:A(`preview`)}),s&&t(k,{checked:i.value,onToggle:()=>i.value=!i.value,children:A(`preview.closed`)})]}),t(G,{title:A(`preview`),address:o,message:{holdfast:`preview`,service:f}},o),t(`span`,{class:`face big ours`,"aria-hidden":`true`,style:m?{background:`rgb(${m})`,color:d(m)}:{},children:t(r,{size:`large`})})]})}
export{H as a,A as c,G as i,K as n,R as o,W as r,L as s,U as t};