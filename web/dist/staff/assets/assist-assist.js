import{$r as e,Ar as t,Br as n,En as r,Fr as i,Lr as a,Rr as o,Tt as s,Ur as c,Xn as l,Xr as u,Xt as d,Yr as f,dt as p,ft as m,mt as h,pt as g,qt as _,ri as v,vt as y,zt as b}from"./shared.js";import{l as x}from"./channels.js";import{D as S,x as C}from"./talk.js";var w=o({articles:`Articles`,"articles.search":`Search articles`,"articles.none":`No article matches.`,internal:`Internal`,insert:`Insert into reply`,waiting:`Waiting for the model…`,check:`Generated text. Please check it.`,failed:`The model gave no usable result.`,retry:`Try again`,discard:`Discard`,draft:`Draft`,"draft.go":`Draft a reply`,"draft.confirm":`Insert into reply`,"draft.empty":`The public articles do not answer this question.`,summary:`Summary`,"summary.go":`Summarize`,"summary.confirm":`Save as note`,"summary.empty":`The customer has not written yet.`,"summary.cut":`(This covers only the end of a long conversation.)`,incoming:`Translate incoming`,translation:`Translation`,"translation.go":`Translate to`,"translation.language":`Language of the reply`,"translation.confirm":`Send translation`,"translation.empty":`There is nothing to translate.`,"translation.note":`Before translation: {text}`},{de:()=>a(()=>import(`./assist-de.js`),[],import.meta.url)})
,T=31e4
,E=3
,D=()=>({suggestion:f(null),translatesIncoming:f(!1),target:f(``),incoming:new Map})
,O=new WeakMap
;function k(e){let t=O.get(e)??D()
;return O.set(e,t),t}
var A=[]
,j=0
;async function M(e,t){j<E?j+=1:await new Promise(e=>A.push(e));
try{return e()?await t():void 0}finally{let e=A.pop()
;e?e():--j
}}
var N=e=>e.code===`model_failed`?w(`failed`):h(e)
,P=e=>l(`POST /v1/sessions/{session}/assist/draft`,{path:{session:e},body:{},timeoutMs:T})
;async function F(e){let t={language:n.peek()}
,{text:r,cut:i}=await l(`POST /v1/sessions/{session}/assist/summary`,{path:{session:e},body:t,timeoutMs:T})
;return i?`${r}
${w(`summary.cut`)}`:r}
async function I(e,t,n){return(await l(`POST /v1/sessions/{session}/assist/translation`,{path:{session:e},body:{text:t,language:n},timeoutMs:T})).text}
var L=(e,t)=>e.trim()?`${e.trimEnd()}

${t}`:t
;function R(e,t){e.to.value=`all`,e.draft(`all`).value=L(e.draft(`all`).value,t),document.getElementById(`write`)?.focus()
}
var z=8
;function B({one:e}){let t=c(``)
,{customer:n,audience:i}=e.facts.value
,a=x(e.model).value.events.findLast(e=>e.type===`message`&&e.by===n&&e.audience===`all`&&!e.answer)
,o=t.value||(a?.type===`message`?a.text:``)
,u={path:{session:e.session},body:{query:o,limit:t.value?z:null}}
,{data:d,problem:f}=g(async()=>o?l(`POST /v1/sessions/{session}/assist/articles`,u):null,JSON.stringify(u))
;return r(`section`,{class:`assist-articles`,"aria-label":w(`articles`),children:[r(`h2`,{children:w(`articles`)}),r(`input`,{type:`search`,class:`field`,"aria-label":w(`articles.search`),placeholder:w(`articles.search`),onChange:({currentTarget:e})=>t.value=e.value.trim(),onInput:({currentTarget:e})=>{e.value||(t.value=``)
}}),d.value?.articles.map(t=>r(V,{article:t,children:t.message&&i===`all`&&r(s,{small:!0,onClick:()=>R(e,t.message??``),children:w(`insert`)})},t.id)),d.value?.articles.length===0&&r(`p`,{class:`soft`,children:w(`articles.none`)}),f.value&&r(y,{text:p(f.value)})]})}
function V({article:e,children:t}){return r(`details`,{class:`assist-article`,children:[r(`summary`,{children:[r(`bdi`,{children:e.title}),` `,e.internal&&r(`span`,{class:`chip`,children:[r(_,{size:`small`}),w(`internal`)]})]}),r(S,{text:e.text,markdown:!0}),t]})}
var H=`bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi`.split(` `)
;function U({one:e,onSend:t}){let{suggestion:i,target:a,translatesIncoming:o}=k(e.model)
,{data:c,contact:l}=e.facts.value
,u=e.draft(`all`).value
,d=a.value||c[`customer.language`]||l.language||n.value
,f=async(e,t)=>{i.value=e;
let n=()=>i.peek()===e
,r=await M(n,t).catch(e=>({error:p(e,N)}))
;n()&&(i.value={...e,...r})
}
,m=async()=>{let{text:t,sources:n}=await P(e.session)
;return{text:t??``,sources:n}}
,h=async()=>({text:await F(e.session)})
,g=async()=>({text:await I(e.session,u,d)})
,_=i.value
,v=_?.kind!==`translation`||_.original===u&&t
;return r(`div`,{class:`assist`,children:[_&&v&&r(G,{one:e,onSend:t,shown:_}),r(`div`,{class:`assist-bar`,children:[t&&r(s,{bare:!0,small:!0,onClick:()=>void f({kind:`draft`},m),children:w(`draft.go`)}),r(s,{bare:!0,small:!0,onClick:()=>void f({kind:`summary`},h),children:w(`summary.go`)}),r(`label`,{class:`row grow`,children:[r(`input`,{type:`checkbox`,checked:o.value,onChange:({currentTarget:e})=>o.value=e.checked}),w(`incoming`)]}),t&&r(`span`,{class:`row`,children:[r(s,{bare:!0,small:!0,disabled:!u.trim(),onClick:()=>void f({kind:`translation`,original:u},g),children:w(`translation.go`)}),r(W,{chosen:d,onChoose:e=>{a.value=e,_?.kind===`translation`&&(i.value=null)
}})]})]})]})}
function W({chosen:e,onChoose:n}){let a=u(()=>[...new Set([e,...i,...H])].map(e=>({code:e,name:t(e)})).sort((e,t)=>e.name.localeCompare(t.name)),[e])
;return r(`select`,{class:`field`,"aria-label":w(`translation.language`),value:e,onChange:({currentTarget:e})=>n(e.value),children:a.map(({code:e,name:t})=>r(`option`,{value:e,children:t},e))})}
function G({one:e,onSend:t,shown:{kind:n,text:i,error:a,sources:o,original:c=``}}){let l=()=>k(e.model).suggestion.value=null
,u=r=>{if(l(),n===`draft`)return R(e,r);e.model.thread.post({op:`note`,text:n===`summary`?r:w(`translation.note`,{text:c.trim()})}),n!==`summary`&&(e.draft(`all`).value=``,t?.(r),document.getElementById(`write`)?.focus())
}
;return r(`section`,{class:`assist-card`,"aria-label":w(n),children:[r(`div`,{class:`row`,children:[r(`b`,{children:w(n)}),r(`span`,{class:`grow soft small-text`,role:`status`,children:!a&&w(i===void 0?`waiting`:i?`check`:`${n}.empty`)}),i&&r(s,{small:!0,onClick:()=>u(i),children:w(`${n}.confirm`)}),r(s,{bare:!0,small:!0,icon:b,iconLabel:w(`discard`),onClick:l})]}),r(y,{text:a}),i&&r(S,{text:i,markdown:!0}),o?.map(e=>r(V,{article:e},e.id))]})}
function K({session:t,note:n,isAutomatic:i,isTemporary:a}){let{busy:o,error:c,run:l}=m(N)
,u=e({isShown:!0,text:``}).current
,d=async e=>{let r=await M(()=>u.isShown,()=>F(t))
,i=n.peek()===u.text?``:n.peek()
;r&&u.isShown&&(!i||e)&&(u.text=r,n.value=L(i,r))
}
;return v(()=>{i&&n.peek()===u.text&&l(()=>d(!1))
},[i]),v(()=>()=>{u.isShown=!1,a&&n.peek()===u.text&&(n.value=``)
},[]),r(`div`,{class:`row assist-summary`,children:[r(`span`,{class:`grow soft small-text`,role:`status`,children:o.value?w(`waiting`):c.value||u.text&&w(`check`)}),r(s,{bare:!0,small:!0,disabled:o.value,onClick:()=>void l(()=>d(!0)),children:w(`summary.go`)})]})}
function q({model:e,event:t}){let{translatesIncoming:n,incoming:i}=k(e)
,a=t.type===`message`&&t.audience===`all`?C(t):``
;return i.get(t.seq)?.source!==a&&i.delete(t.seq),!n.value||!/\p{L}/u.test(a)?null:r(J,{model:e,seq:t.seq,source:a},a)}
function J({model:t,seq:i,source:a}){let{incoming:o}=k(t)
,{busy:c,error:l,run:u}=m(N)
,f=e(!0)
,p=async()=>{let e=await M(()=>f.current,()=>I(t.session,a,n.peek()))
;e&&f.current&&o.set(i,{source:a,text:e})
}
;return v(()=>(o.has(i)||u(p),()=>{f.current=!1
}),[]),r(`p`,{class:`assist-translation`,children:[r(d,{size:`small`}),r(`span`,{class:`unseen`,children:[w(`translation`),`: `]}),r(`span`,{dir:`auto`,children:c.value?w(`waiting`):l.value||o.get(i)?.text}),l.value&&r(s,{bare:!0,small:!0,onClick:()=>void u(p),children:w(`retry`)})]})}
export{B as Articles,U as AssistBar,K as Summary,q as Translation};