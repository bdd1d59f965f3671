import{Br as e,Lr as t,Tt as n,Xr as r,Zr as i,_r as v,dt as o,ei as s,t as c,ti as w,yn as u}from"./shared.js";import{A,J as C,Y as p,at as m,nt as h,q as g,x,y}from"./words.js";import{a,t as b}from"./Link.js";import{n as _}from"./Copy.js";import{t as S}from"./Notice.js";import{f,l}from"./Fields.js";import{t as T}from"./i18n2.js";function E(e){let t=/^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(e.trim())?.[1]
,n=t?.match(t.length===3?/./g:/../g)
;return n?n.map(e=>Number.parseInt(e.repeat(3-e.length),16)):null}
var D=e=>function(e){let[t,n,r]=e.map(e=>{let t=e/255
;return t<=.04045?t/12.92:((t+.055)/1.055)**2.4})
;return .2126*t+.7152*n+.0722*r}(e)>.179?`#000`:`#fff`
,[O,k]=[240,72]
,d=e=>new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t(String(r.result)),r.onerror=()=>n(r.error),r.readAsDataURL(e)
})
;async function j(e){let t=new Image
;t.src=await d(e),await t.decode();
let n=t.naturalWidth/t.naturalHeight||1
;for(let r=Math.min(k,O/n)
;;r*=.8){let i=Object.assign(document.createElement(`canvas`),{width:Math.ceil(r*n),height:Math.ceil(r)})
,v=i.getContext(`2d`)
;if(!v)throw Error(`the browser provides no canvas`);v.imageSmoothingQuality=`high`,v.drawImage(t,0,0,i.width,i.height);
let o=i.toDataURL(e.type===`image/jpeg`?e.type:`image/png`,.92)
;if(o.length<=16384)return o}}
var M=`#0b5f74`
,N={"appearance.logo":function({value:t,label:n,input:i,onChange:v}){let s=e(``)
,c=r(v)
;c.current=v;
let A=({currentTarget:e})=>{let t=e.files?.[0]
;e.value=``,s.value=t&&t.size>5e6?T(`logo.tooLarge`):``,t&&!s.value&&j(t).then(e=>c.current(e),()=>s.value=T(`logo.invalid`))
}
,C=String(t??``)
;return u(w,{children:[u(`div`,{class:`row wrap service-logo`,children:[C.startsWith(`data:`)?u(`img`,{src:C,alt:T(`logo.current`)}):C&&u(`span`,{class:`cut`,children:C}),u(`span`,{class:`button`,children:[T(C?`logo.replace`:`logo.choose`),u(`input`,{...i,type:`file`,accept:`image/*`,onChange:A})]}),C&&u(f,{label:n,onRemove:()=>v(void 0)})]}),u(o,{text:s.value})]})},"appearance.accent":function({value:e,input:t,onChange:n}){let r=E(String(e))
,i=({currentTarget:e})=>n(e.value.trim().replace(/^[\da-f]{6}$/i,`#$&`)||void 0)
;return u(`div`,{class:`row`,children:[u(`input`,{type:`color`,class:`field service-color`,"aria-label":T(`color.pick`),value:r?(e=>`#${e.map(e=>Math.round(e).toString(16).padStart(2,`0`)).join(``)}`)(r):M,onInput:i}),u(`input`,{...t,class:`field short`,autocomplete:`off`,placeholder:M,value:String(e??``),onInput:i})]})}}
;function P(e,t){if(!h(e))return String(e??``);let n=[t.toLowerCase(),t.slice(0,2),``,`en`,...Object.keys(e)]
;return String(n.map(t=>e[t]).find(Boolean)??``)}
function F({name:e=``,label:t=e,kind:n=`text`,required:r,choices:i},v){return{name:String(e),label:P(t,v),kind:String(n).toLowerCase(),required:g(r),choices:C(i).map(String)}}
var I=/^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])([:/]|$)/
;function L(e){let n=A.data.value?.public_url
;return n&&`${n}/chat?${new URLSearchParams({service:e,language:t.value})}`}
var R=()=>u(S,{children:u(b,{to:{section:`messaging`,field:`public_url`},children:T(`noPublicUrl`)})})
;function z({service:e}){let t=A.data.value?.public_url
;return t?u(`div`,{class:`admin-rows`,children:[u(`p`,{class:`soft`,children:[T(`snippet.explain`),` `,u(`a`,{href:L(e),target:`_blank`,rel:`noreferrer`,children:T(`snippet.open`)})]}),u(_,{label:T(`snippet`),text:`<script src="${t}/chat.js" data-service="${e}" async><\/script>`}),I.test(t)&&u(S,{children:[T(`snippet.local`),` `,u(b,{to:{section:`messaging`,field:`public_url`},children:T(`snippet.setUrl`)})]})]}):null}
function B({title:t,address:n,message:v}){let o=r(null)
,c=e(0)
;i(()=>{let e=({source:e,data:t})=>{e===o.current?.contentWindow&&t?.holdfast===`ready`&&(c.value+=1)
}
;return addEventListener(`message`,e),()=>removeEventListener(`message`,e)},[]),s(()=>{c.value>0&&o.current?.contentWindow?.postMessage(v,n)
},[c.value,JSON.stringify(v)]);
let{hasSecrets:w,applied:C}=a()
,p=!y.value&&!w.value&&!C.value?.keys.length
;return s(()=>{p&&location.reload()
},[p]),y.value?u(`div`,{class:`service-frame`,children:[c.value===0&&u(`p`,{class:`soft`,children:T(`preview.loading`,{url:A.data.value?.public_url??``})}),u(`iframe`,{ref:o,title:t,src:n,hidden:c.value===0})]}):u(`div`,{class:`service-frame`,children:!p&&u(`p`,{class:`soft`,children:T(`preview.applyFirst`)})})}
function V({name:r,values:i}){let o=e(!1)
,s=L(c)
,w=i.hours!==void 0
,A=function(e,t,n){let r=e=>P(e,n)||null
,{logo:i,accent:o,headline:s}=p(t.appearance)
;return{service:e,title:v(e,r(t.title)??e),appearance:{logo:r(i),accent:r(o),headline:r(s)},fields:C(t.fields).map(e=>F(p(e),n)),greeting:r(t.greeting)?.replace(/\{[{%].*?[%}]\}/gs,``)??null,open:!0,opens_at:null,identity:!1,async:g(t.async),leave_message:g(t.leave_message)}}(r,i,t.value)
,h={...A,open:!(w&&o.value),reply_by_email:A.leave_message&&x(`mail`)>0}
;if(!s)return u(R,{});let y=E(A.appearance?.accent??``)
,a=m(i,[`appearance`,`side`])===`start`
;return u(`section`,{class:`service-preview ${a?`start`:``}`,"aria-label":T(`preview`),children:[u(`div`,{class:`row`,children:[u(`b`,{class:`grow`,children:T(`preview`)}),w&&u(l,{checked:o.value,onToggle:()=>o.value=!o.value,children:T(`preview.closed`)})]}),u(B,{title:T(`preview`),address:s,message:{holdfast:`preview`,service:h}},s),u(`span`,{class:`face big ours`,"aria-hidden":`true`,style:y?{background:`rgb(${y})`,color:D(y)}:{},children:u(n,{size:`large`})})]})}
export{L as a,B as i,V as n,P as o,z as r,N as s,R as t};