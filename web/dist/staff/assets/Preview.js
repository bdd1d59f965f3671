import{$n as e,Ir as t,Lr as n,Mr as r,Nr as i,Sr as a,_r as o,gr as s,gt as c,i as l,ln as u,n as d,nt as f,r as p,t as m,yr as h}from"./shared.js";import{J as g,K as _,b as v,et as y,it as b,j as x,q as S,y as C}from"./words.js";import{a as w,t as T}from"./Link.js";import{n as E}from"./Copy.js";import{t as D}from"./Notice.js";import{c as O,u as k}from"./Fields.js";var A=o({snippet:`Widget snippet`,"snippet.explain":`Paste this line into each page that should offer the chat.`,"snippet.open":`Try it in a new tab`,"snippet.local":`This address works only on the computer that runs Holdfast. For your website, ask the person who installed it for a public one.`,"snippet.setUrl":`Enter the public URL`,"preview.applyFirst":`The preview returns when you apply or discard your change.`,noPublicUrl:`Set the public URL to see the widget and get the snippet for your website`,preview:`Live preview`,"preview.closed":`While closed`,"preview.loading":`Loading the widget from {url}. If it does not appear, check the public URL.`,"logo.choose":`Choose an image`,"logo.replace":`Replace`,"logo.current":`The current logo`,"logo.tooLarge":`The file is larger than 5 MB. Choose a smaller one.`,"logo.invalid":`This file is not an image. Choose a PNG, JPEG, WebP or SVG file.`,"color.pick":`Pick a color`,"question.number":`Question {number}`,"question.add":`Add a question`,"question.new":`New question`,"question.email":`Email address`,"question.phone":`Phone number`,"answers.inFlow":`This adds or removes the bot's step in the service's flow.`,"answers.shared":`The change also applies to {services}.`,"answers.open":`Open the flow`,"hours.always":`Always open`,"hours.new":`New opening hours`,"hours.edit":`Edit these hours`,"hours.shared":`Changes apply to every service and flow that uses these hours.`},{de:()=>s(()=>import(`./service-de.js`),[],import.meta.url)})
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
,L={"appearance.logo":function({value:e,label:t,input:i,onChange:o}){let s=a(``)
,c=r(o)
;c.current=o;
let l=({currentTarget:e})=>{let t=e.files?.[0]
;e.value=``,s.value=t&&t.size>5e6?A(`logo.tooLarge`):``,t&&!s.value&&F(t).then(e=>c.current(e),()=>s.value=A(`logo.invalid`))
}
,d=String(e??``)
;return u(n,{children:[u(`div`,{class:`row wrap service-logo`,children:[d.startsWith(`data:`)?u(`img`,{src:d,alt:A(`logo.current`)}):d&&u(`span`,{class:`cut`,children:d}),u(`span`,{class:`button`,children:[A(d?`logo.replace`:`logo.choose`),u(`input`,{...i,type:`file`,accept:`image/*`,onChange:l})]}),d&&u(k,{label:t,onRemove:()=>o(void 0)})]}),u(f,{text:s.value})]})},"appearance.accent":function({value:e,input:t,onChange:n}){let r=d(String(e))
,i=({currentTarget:e})=>n(e.value.trim().replace(/^[\da-f]{6}$/i,`#$&`)||void 0)
;return u(`div`,{class:`row`,children:[u(`input`,{type:`color`,class:`field service-color`,"aria-label":A(`color.pick`),value:r?l(r):I,onInput:i}),u(`input`,{...t,class:`field short`,autocomplete:`off`,placeholder:I,value:String(e??``),onInput:i})]})}}
;function R(e,t){if(!y(e))return String(e??``);let n=[t.toLowerCase(),t.slice(0,2),``,`en`,...Object.keys(e)]
;return String(n.map(t=>e[t]).find(Boolean)??``)}
function z({name:e=``,label:t=e,kind:n=`text`,required:r,choices:i},a){return{name:String(e),label:R(t,a),kind:String(n).toLowerCase(),required:_(r),choices:S(i).map(String)}}
function B(t,n,r){let i=e=>R(e,r)||null
,{logo:a,accent:o,headline:s}=g(n.appearance)
;return{service:t,title:e(t,i(n.title)??t),appearance:{logo:i(a),accent:i(o),headline:i(s)},fields:S(n.fields).map(e=>z(g(e),r)),greeting:i(n.greeting)?.replace(/\{[{%].*?[%}]\}/gs,``)??null,open:!0,opens_at:null,identity:!1,async:_(n.async),leave_message:_(n.leave_message)}}
var V=/^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])([:/]|$)/
;function H(e){let t=x.data.value?.public_url
;return t&&`${t}/chat?${new URLSearchParams({service:e,language:h.value})}`}
var U=()=>u(D,{children:u(T,{to:{section:`messaging`,field:`public_url`},children:A(`noPublicUrl`)})})
;function W({service:e}){let t=x.data.value?.public_url
;return t?u(`div`,{class:`admin-rows`,children:[u(`p`,{class:`soft`,children:[A(`snippet.explain`),` `,u(`a`,{href:H(e),target:`_blank`,rel:`noreferrer`,children:A(`snippet.open`)})]}),u(E,{label:A(`snippet`),text:`<script src="${t}/chat.js" data-service="${e}" async><\/script>`}),V.test(t)&&u(D,{children:[A(`snippet.local`),` `,u(T,{to:{section:`messaging`,field:`public_url`},children:A(`snippet.setUrl`)})]})]}):null}
function G({title:e,address:n,message:o}){let s=r(null)
,c=a(0)
;i(()=>{let e=({source:e,data:t})=>{e===s.current?.contentWindow&&t?.holdfast===`ready`&&(c.value+=1)
}
;return addEventListener(`message`,e),()=>removeEventListener(`message`,e)},[]),t(()=>{c.value>0&&s.current?.contentWindow?.postMessage(o,n)
},[c.value,JSON.stringify(o)]);
let{hasSecrets:l,applied:d}=w()
,f=!C.value&&!l.value&&!d.value?.keys.length
;return t(()=>{f&&location.reload()
},[f]),C.value?u(`div`,{class:`service-frame`,children:[c.value===0&&u(`p`,{class:`soft`,children:A(`preview.loading`,{url:x.data.value?.public_url??``})}),u(`iframe`,{ref:s,title:e,src:n,hidden:c.value===0})]}):u(`div`,{class:`service-frame`,children:!f&&u(`p`,{class:`soft`,children:A(`preview.applyFirst`)})})}
function K({name:e,values:t}){let n=a(!1)
,r=H(m)
,i=t.hours!==void 0
,o=B(e,t,h.value)
,s={...o,open:!(i&&n.value),reply_by_email:o.leave_message&&v(`mail`)>0}
;if(!r)return u(U,{});let l=d(o.appearance?.accent??``)
,f=b(t,[`appearance`,`side`])===`start`
;return u(`section`,{class:`service-preview ${f?`start`:``}`,"aria-label":A(`preview`),children:[u(`div`,{class:`row`,children:[u(`b`,{class:`grow`,children:A(`preview`)}),i&&u(O,{checked:n.value,onToggle:()=>n.value=!n.value,children:A(`preview.closed`)})]}),u(G,{title:A(`preview`),address:r,message:{holdfast:`preview`,service:s}},r),u(`span`,{class:`face big ours`,"aria-hidden":`true`,style:l?{background:`rgb(${l})`,color:p(l)}:{},children:u(c,{size:`large`})})]})}
export{H as a,A as c,G as i,K as n,R as o,W as r,L as s,U as t};