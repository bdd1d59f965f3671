import{At as e,Dr as t,Er as n,Hr as r,Kr as i,Mr as a,Rr as o,Rt as s,Vt as c,at as l,gn as u,gt as d,it as f,kr as p,lt as m,nt as h,rt as g,wr as _,yr as v,zn as y,zr as b}from"./shared.js";import{c as x}from"./channels.js";import{T as S,y as C}from"./talk.js";var w=t({articles:`Articles`,"articles.search":`Search articles`,"articles.none":`No article matches.`,internal:`Internal`,insert:`Insert into reply`,waiting:`Waiting for the model…`,check:`Generated text. Please check it.`,failed:`The model gave no usable result.`,retry:`Try again`,discard:`Discard`,draft:`Draft`,"draft.go":`Draft a reply`,"draft.confirm":`Insert into reply`,"draft.empty":`The public articles do not answer this question.`,summary:`Summary`,"summary.go":`Summarize`,"summary.confirm":`Save as note`,"summary.empty":`The customer has not written yet.`,"summary.cut":`(This covers only the end of a long conversation.)`,incoming:`Translate incoming`,translation:`Translation`,"translation.go":`Translate to`,"translation.language":`Language of the reply`,"translation.confirm":`Send translation`,"translation.empty":`There is nothing to translate.`,"translation.note":`Before translation: {text}`},{de:()=>n(()=>import(`./assist-de.js`),[],import.meta.url)})
,T=31e4
,E=3
,D=()=>({suggestion:o(null),translatesIncoming:o(!1),target:o(``),incoming:new Map})
,O=new WeakMap
;function k(e){let t=O.get(e)??D()
;return O.set(e,t),t}
var A=[]
,j=0
;async function M(e,t){j<E?j+=1:await new Promise(e=>A.push(e));
try{return e()?await t():void 0}finally{let e=A.pop()
;e?e():--j
}}
var N=e=>e.code===`model_failed`?w(`failed`):l(e)
,P=e=>y(`POST /v1/sessions/{session}/assist/draft`,{path:{session:e},body:{},timeoutMs:T})
;async function F(e){let t={language:p.peek()}
,{text:n,cut:r}=await y(`POST /v1/sessions/{session}/assist/summary`,{path:{session:e},body:t,timeoutMs:T})
;return r?`${n}
${w(`summary.cut`)}`:n}
async function I(e,t,n){return(await y(`POST /v1/sessions/{session}/assist/translation`,{path:{session:e},body:{text:t,language:n},timeoutMs:T})).text}
var L=(e,t)=>e.trim()?`${e.trimEnd()}

${t}`:t
;function R(e,t){e.to.value=`all`,e.draft(`all`).value=L(e.draft(`all`).value,t),document.getElementById(`write`)?.focus()
}
var z=8
;function B({one:e}){let t=a(``)
,{customer:n,audience:r}=e.facts.value
,i=x(e.model).value.events.findLast(e=>e.type===`message`&&e.by===n&&e.audience===`all`&&!e.answer)
,o=t.value||(i?.type===`message`?i.text:``)
,s={path:{session:e.session},body:{query:o,limit:t.value?z:null}}
,{data:c,problem:l}=f(async()=>o?y(`POST /v1/sessions/{session}/assist/articles`,s):null,JSON.stringify(s))
;return u(`section`,{class:`assist-articles`,"aria-label":w(`articles`),children:[u(`h2`,{children:w(`articles`)}),u(`input`,{type:`search`,class:`field`,"aria-label":w(`articles.search`),placeholder:w(`articles.search`),onChange:({currentTarget:e})=>t.value=e.value.trim(),onInput:({currentTarget:e})=>{e.value||(t.value=``)
}}),c.value?.articles.map(t=>u(V,{article:t,children:t.message&&r===`all`&&u(d,{small:!0,onClick:()=>R(e,t.message??``),children:w(`insert`)})},t.id)),c.value?.articles.length===0&&u(`p`,{class:`soft`,children:w(`articles.none`)}),l.value&&u(m,{text:h(l.value)})]})}
function V({article:e,children:t}){return u(`details`,{class:`assist-article`,children:[u(`summary`,{children:[u(`bdi`,{children:e.title}),` `,e.internal&&u(`span`,{class:`chip`,children:[u(s,{size:`small`}),w(`internal`)]})]}),u(S,{text:e.text,markdown:!0}),t]})}
var H=`bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi`.split(` `)
;function U({one:e,onSend:t}){let{suggestion:n,target:r,translatesIncoming:i}=k(e.model)
,{data:a,contact:o}=e.facts.value
,s=e.draft(`all`).value
,c=r.value||a[`customer.language`]||o.language||p.value
,l=async(e,t)=>{n.value=e;
let r=()=>n.peek()===e
,i=await M(r,t).catch(e=>({error:h(e,N)}))
;r()&&(n.value={...e,...i})
}
,f=async()=>{let{text:t,sources:n}=await P(e.session)
;return{text:t??``,sources:n}}
,m=async()=>({text:await F(e.session)})
,g=async()=>({text:await I(e.session,s,c)})
,_=n.value
,v=_?.kind!==`translation`||_.original===s&&t
;return u(`div`,{class:`assist`,children:[_&&v&&u(G,{one:e,onSend:t,shown:_}),u(`div`,{class:`assist-bar`,children:[t&&u(d,{bare:!0,small:!0,onClick:()=>void l({kind:`draft`},f),children:w(`draft.go`)}),u(d,{bare:!0,small:!0,onClick:()=>void l({kind:`summary`},m),children:w(`summary.go`)}),u(`label`,{class:`row grow`,children:[u(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),w(`incoming`)]}),t&&u(`span`,{class:`row`,children:[u(d,{bare:!0,small:!0,disabled:!s.trim(),onClick:()=>void l({kind:`translation`,original:s},g),children:w(`translation.go`)}),u(W,{chosen:c,onChoose:e=>{r.value=e,_?.kind===`translation`&&(n.value=null)
}})]})]})]})}
function W({chosen:e,onChoose:t}){let n=b(()=>[...new Set([e,..._,...H])].map(e=>({code:e,name:v(e)})).sort((e,t)=>e.name.localeCompare(t.name)),[e])
;return u(`select`,{class:`field`,"aria-label":w(`translation.language`),value:e,onChange:({currentTarget:e})=>t(e.value),children:n.map(({code:e,name:t})=>u(`option`,{value:e,children:t},e))})}
function G({one:t,onSend:n,shown:{kind:r,text:i,error:a,sources:o,original:s=``}}){let c=()=>k(t.model).suggestion.value=null
,l=e=>{if(c(),r===`draft`)return R(t,e);t.model.thread.post({op:`note`,text:r===`summary`?e:w(`translation.note`,{text:s.trim()})}),r!==`summary`&&(t.draft(`all`).value=``,n?.(e),document.getElementById(`write`)?.focus())
}
;return u(`section`,{class:`assist-card`,"aria-label":w(r),children:[u(`div`,{class:`row`,children:[u(`b`,{children:w(r)}),u(`span`,{class:`grow soft small-text`,role:`status`,children:!a&&w(i===void 0?`waiting`:i?`check`:`${r}.empty`)}),i&&u(d,{small:!0,onClick:()=>l(i),children:w(`${r}.confirm`)}),u(d,{bare:!0,small:!0,icon:e,iconLabel:w(`discard`),onClick:c})]}),u(m,{text:a}),i&&u(S,{text:i,markdown:!0}),o?.map(e=>u(V,{article:e},e.id))]})}
function K({session:e,note:t,isAutomatic:n,isTemporary:a}){let{busy:o,error:s,run:c}=g(N)
,l=r({isShown:!0,text:``}).current
,f=async n=>{let r=await M(()=>l.isShown,()=>F(e))
,i=t.peek()===l.text?``:t.peek()
;r&&l.isShown&&(!i||n)&&(l.text=r,t.value=L(i,r))
}
;return i(()=>{n&&t.peek()===l.text&&c(()=>f(!1))
},[n]),i(()=>()=>{l.isShown=!1,a&&t.peek()===l.text&&(t.value=``)
},[]),u(`div`,{class:`row assist-summary`,children:[u(`span`,{class:`grow soft small-text`,role:`status`,children:o.value?w(`waiting`):s.value||l.text&&w(`check`)}),u(d,{bare:!0,small:!0,disabled:o.value,onClick:()=>void c(()=>f(!0)),children:w(`summary.go`)})]})}
function q({model:e,event:t}){let{translatesIncoming:n,incoming:r}=k(e)
,i=t.type===`message`&&t.audience===`all`?C(t):``
;return r.get(t.seq)?.source!==i&&r.delete(t.seq),!n.value||!/\p{L}/u.test(i)?null:u(J,{model:e,seq:t.seq,source:i},i)}
function J({model:e,seq:t,source:n}){let{incoming:a}=k(e)
,{busy:o,error:s,run:l}=g(N)
,f=r(!0)
,m=async()=>{let r=await M(()=>f.current,()=>I(e.session,n,p.peek()))
;r&&f.current&&a.set(t,{source:n,text:r})
}
;return i(()=>(a.has(t)||l(m),()=>{f.current=!1
}),[]),u(`p`,{class:`assist-translation`,children:[u(c,{size:`small`}),u(`span`,{class:`unseen`,children:[w(`translation`),`: `]}),u(`span`,{dir:`auto`,children:o.value?w(`waiting`):s.value||a.get(t)?.text}),s.value&&u(d,{bare:!0,small:!0,onClick:()=>void l(m),children:w(`retry`)})]})}
export{B as Articles,U as AssistBar,K as Summary,q as Translation};