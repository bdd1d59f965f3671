import{En as e,Hr as t,Mt as n,Vr as r,Wr as o,ci as w,i,ii as s,n as c,qr as k,r as u,ri as d,si as O,t as p,vt as m,wr as h}from"./shared.js";import{J as g,M,Y as v,at as C,b,q as x,tt as S,y}from"./words.js";import{a,t as T}from"./Link.js";import{n as E}from"./Copy.js";import{t as D}from"./Notice.js";import{f,l}from"./Fields.js";var A=t({snippet:`Widget snippet`,"snippet.explain":`Paste this line into each page that should offer the chat.`,"snippet.open":`Try it in a new tab`,"snippet.local":`This address works only on the computer that runs Holdfast. For your website, ask the person who installed it for a public one.`,"snippet.setUrl":`Enter the public URL`,"preview.applyFirst":`The preview returns when you apply or discard your change.`,noPublicUrl:`Set the public URL to see the widget and get the snippet for your website`,preview:`Live preview`,"preview.closed":`While closed`,"preview.loading":`Loading the widget from {url}. If it does not appear, check the public URL.`,"logo.choose":`Choose an image`,"logo.replace":`Replace`,"logo.current":`The current logo`,"logo.tooLarge":`The file is larger than 5 MB. Choose a smaller one.`,"logo.invalid":`This file is not an image. Choose a PNG, JPEG, WebP or SVG file.`,"color.pick":`Pick a color`,"question.number":`Question {number}`,"question.add":`Add a question`,"question.new":`New question`,"question.email":`Email address`,"question.phone":`Phone number`,"answers.inFlow":`This adds or removes the bot's step in the service's flow.`,"answers.shared":`The change also applies to {services}.`,"answers.open":`Open the flow`,"hours.always":`Always open`,"hours.new":`New opening hours`,"hours.edit":`Edit these hours`,"hours.shared":`Changes apply to every service and flow that uses these hours.`},{de:()=>r(()=>import(`./service-de.js`),[],import.meta.url)})
,[j,_]=[240,72]
,N=e=>new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t(String(r.result)),r.onerror=()=>n(r.error),r.readAsDataURL(e)
})
;async function P(e){let t=new Image
;t.src=await N(e),await t.decode();
let n=t.naturalWidth/t.naturalHeight||1
;for(let r=Math.min(_,j/n)
;;r*=.8){let o=Object.assign(document.createElement(`canvas`),{width:Math.ceil(r*n),height:Math.ceil(r)})
,w=o.getContext(`2d`)
;if(!w)throw Error(`the browser provides no canvas`);w.imageSmoothingQuality=`high`,w.drawImage(t,0,0,o.width,o.height);
let i=o.toDataURL(e.type===`image/jpeg`?e.type:`image/png`,.92)
;if(i.length<=16384)return i}}
var F=`#0b5f74`
,I={"appearance.logo":function({value:t,label:n,input:r,onChange:o}){let i=k(``)
,s=d(o)
;s.current=o;
let c=({currentTarget:e})=>{let t=e.files?.[0]
;e.value=``,i.value=t&&t.size>5e6?A(`logo.tooLarge`):``,t&&!i.value&&P(t).then(e=>s.current(e),()=>i.value=A(`logo.invalid`))
}
,u=String(t??``)
;return e(w,{children:[e(`div`,{class:`row wrap service-logo`,children:[u.startsWith(`data:`)?e(`img`,{src:u,alt:A(`logo.current`)}):u&&e(`span`,{class:`cut`,children:u}),e(`span`,{class:`button`,children:[A(u?`logo.replace`:`logo.choose`),e(`input`,{...r,type:`file`,accept:`image/*`,onChange:c})]}),u&&e(f,{label:n,onRemove:()=>o(void 0)})]}),e(m,{text:i.value})]})},"appearance.accent":function({value:t,input:n,onChange:r}){let o=c(String(t))
,w=({currentTarget:e})=>r(e.value.trim().replace(/^[\da-f]{6}$/i,`#$&`)||void 0)
;return e(`div`,{class:`row`,children:[e(`input`,{type:`color`,class:`field service-color`,"aria-label":A(`color.pick`),value:o?i(o):F,onInput:w}),e(`input`,{...n,class:`field short`,autocomplete:`off`,placeholder:F,value:String(t??``),onInput:w})]})}}
;function L(e,t){if(!S(e))return String(e??``);let n=[t.toLowerCase(),t.slice(0,2),``,`en`,...Object.keys(e)]
;return String(n.map(t=>e[t]).find(Boolean)??``)}
function R({name:e=``,label:t=e,kind:n=`text`,required:r,choices:o},w){return{name:String(e),label:L(t,w),kind:String(n).toLowerCase(),required:x(r),choices:g(o).map(String)}}
var z=/^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])([:/]|$)/
;function B(e){let t=M.data.value?.public_url
;return t&&`${t}/chat?${new URLSearchParams({service:e,language:o.value})}`}
var V=()=>e(D,{children:e(T,{to:{section:`messaging`,field:`public_url`},children:A(`noPublicUrl`)})})
;function H({service:t}){let n=M.data.value?.public_url
;return n?e(`div`,{class:`admin-rows`,children:[e(`p`,{class:`soft`,children:[A(`snippet.explain`),` `,e(`a`,{href:B(t),target:`_blank`,rel:`noreferrer`,children:A(`snippet.open`)})]}),e(E,{label:A(`snippet`),text:`<script src="${n}/chat.js" data-service="${t}" async><\/script>`}),z.test(n)&&e(D,{children:[A(`snippet.local`),` `,e(T,{to:{section:`messaging`,field:`public_url`},children:A(`snippet.setUrl`)})]})]}):null}
function U({title:t,address:n,message:r}){let o=d(null)
,w=k(0)
;s(()=>{let e=({source:e,data:t})=>{e===o.current?.contentWindow&&t?.holdfast===`ready`&&(w.value+=1)
}
;return addEventListener(`message`,e),()=>removeEventListener(`message`,e)},[]),O(()=>{w.value>0&&o.current?.contentWindow?.postMessage(r,n)
},[w.value,JSON.stringify(r)]);
let{hasSecrets:i,applied:c}=a()
,u=!y.value&&!i.value&&!c.value?.keys.length
;return O(()=>{u&&location.reload()
},[u]),y.value?e(`div`,{class:`service-frame`,children:[w.value===0&&e(`p`,{class:`soft`,children:A(`preview.loading`,{url:M.data.value?.public_url??``})}),e(`iframe`,{ref:o,title:t,src:n,hidden:w.value===0})]}):e(`div`,{class:`service-frame`,children:!u&&e(`p`,{class:`soft`,children:A(`preview.applyFirst`)})})}
function W({name:t,values:r}){let w=k(!1)
,i=B(p)
,s=r.hours!==void 0
,d=function(e,t,n){let r=e=>L(e,n)||null
,{logo:o,accent:w,headline:i}=v(t.appearance)
;return{service:e,title:h(e,r(t.title)??e),appearance:{logo:r(o),accent:r(w),headline:r(i)},fields:g(t.fields).map(e=>R(v(e),n)),greeting:r(t.greeting)?.replace(/\{[{%].*?[%}]\}/gs,``)??null,open:!0,opens_at:null,identity:!1,async:x(t.async),leave_message:x(t.leave_message)}}(t,r,o.value)
,O={...d,open:!(s&&w.value),reply_by_email:d.leave_message&&b(`mail`)>0}
;if(!i)return e(V,{});let m=c(d.appearance?.accent??``)
,M=C(r,[`appearance`,`side`])===`start`
;return e(`section`,{class:`service-preview ${M?`start`:``}`,"aria-label":A(`preview`),children:[e(`div`,{class:`row`,children:[e(`b`,{class:`grow`,children:A(`preview`)}),s&&e(l,{checked:w.value,onToggle:()=>w.value=!w.value,children:A(`preview.closed`)})]}),e(U,{title:A(`preview`),address:i,message:{holdfast:`preview`,service:O}},i),e(`span`,{class:`face big ours`,"aria-hidden":`true`,style:m?{background:`rgb(${m})`,color:u(m)}:{},children:e(n,{size:`large`})})]})}
export{B as a,A as c,U as i,W as n,L as o,H as r,I as s,V as t};