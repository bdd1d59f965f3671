import{En as e,Ir as t,Kr as n,Tt as r,Ur as i,Vr as a,Wr as o,Xn as s,Xt as c,Yr as l,ai as u,dt as d,ft as f,li as p,mt as m,ni as h,pt as g,qt as _,ti as v,vt as y,zt as b}from"./shared.js";import{b as x}from"./channels.js";import{C as S,k as C}from"./talk.js";var w=o({articles:`Articles`,"articles.search":`Search articles`,"articles.none":`No article matches.`,internal:`Internal`,insert:`Insert into reply`,waiting:`Waiting for the model…`,check:`Generated text. Please check it.`,failed:`The model gave no usable result.`,retry:`Try again`,discard:`Discard`,draft:`Draft`,"draft.go":`Draft a reply`,"draft.confirm":`Insert into reply`,"draft.empty":`The public articles do not answer this question.`,summary:`Summary`,"summary.go":`Summarize`,"summary.confirm":`Save as note`,"summary.empty":`The customer has not written yet.`,"summary.cut":`(This covers only the end of a long conversation.)`,incoming:`Translate incoming`,translation:`Translation`,"translation.go":`Translate to`,"translation.language":`Language of the reply`,"translation.confirm":`Send translation`,"translation.empty":`There is nothing to translate.`,"translation.note":`Before translation: {text}`},{de:()=>i(()=>import(`./assist-de.js`),[],import.meta.url)})
,T=31e4
,E=3
,D=()=>({suggestion:v(null),translatesIncoming:v(!1),target:v(``),incoming:new Map})
,O=new WeakMap
;function k(e){let t=O.get(e)??D()
;return O.set(e,t),t}
var A=[]
,j=0
;async function M(e,t){j<E?j+=1:await new Promise(e=>A.push(e));
try{return e()?await t():void 0}finally{let e=A.pop()
;e?e():--j
}}
var N=e=>e.code===`model_failed`?w(`failed`):m(e)
,P=e=>s(`POST /v1/sessions/{session}/assist/draft`,{path:{session:e},body:{},timeoutMs:T})
;async function F(e){let t={language:n.peek()}
,{text:r,cut:i}=await s(`POST /v1/sessions/{session}/assist/summary`,{path:{session:e},body:t,timeoutMs:T})
;return i?`${r}
${w(`summary.cut`)}`:r}
async function I(e,t,n){return(await s(`POST /v1/sessions/{session}/assist/translation`,{path:{session:e},body:{text:t,language:n},timeoutMs:T})).text}
var L=(e,t)=>e.trim()?`${e.trimEnd()}

${t}`:t
;function R(e,t){e.to.value=`all`,e.draft(`all`).value=L(e.draft(`all`).value,t),document.getElementById(`write`)?.focus()
}
var z=8
;function B({one:t}){let n=l(``)
,{customer:i,audience:a}=t.facts.value
,o=x(t.model).value.events.findLast(e=>e.type===`message`&&e.by===i&&e.audience===`all`&&!e.answer)
,c=n.value||(o?.type===`message`?o.text:``)
,u={path:{session:t.session},body:{query:c,limit:n.value?z:null}}
,{data:f,problem:p}=g(async()=>c?s(`POST /v1/sessions/{session}/assist/articles`,u):null,JSON.stringify(u))
;return e(`section`,{class:`assist-articles`,"aria-label":w(`articles`),children:[e(`h2`,{children:w(`articles`)}),e(`input`,{type:`search`,class:`field`,"aria-label":w(`articles.search`),placeholder:w(`articles.search`),onChange:({currentTarget:e})=>n.value=e.value.trim(),onInput:({currentTarget:e})=>{e.value||(n.value=``)
}}),f.value?.articles.map(n=>e(V,{article:n,children:n.message&&a===`all`&&e(r,{small:!0,onClick:()=>R(t,n.message??``),children:w(`insert`)})},n.id)),f.value?.articles.length===0&&e(`p`,{class:`soft`,children:w(`articles.none`)}),p.value&&e(y,{text:d(p.value)})]})}
function V({article:t,children:n}){return e(`details`,{class:`assist-article`,children:[e(`summary`,{children:[e(`bdi`,{children:t.title}),` `,t.internal&&e(`span`,{class:`chip`,children:[e(_,{size:`small`}),w(`internal`)]})]}),e(C,{text:t.text,markdown:!0}),n]})}
var H=`bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi`.split(` `)
;function U({one:t,onSend:i}){let{suggestion:a,target:o,translatesIncoming:s}=k(t.model)
,{data:c,contact:l}=t.facts.value
,u=t.draft(`all`).value
,f=o.value||c[`customer.language`]||l.language||n.value
,p=async(e,t)=>{a.value=e;
let n=()=>a.peek()===e
,r=await M(n,t).catch(e=>({error:d(e,N)}))
;n()&&(a.value={...e,...r})
}
,m=async()=>{let{text:e,sources:n}=await P(t.session)
;return{text:e??``,sources:n}}
,h=async()=>({text:await F(t.session)})
,g=async()=>({text:await I(t.session,u,f)})
,_=a.value
,v=_?.kind!==`translation`||_.original===u&&i
;return e(`div`,{class:`assist`,children:[_&&v&&e(G,{one:t,onSend:i,shown:_}),e(`div`,{class:`assist-bar`,children:[i&&e(r,{bare:!0,small:!0,onClick:()=>void p({kind:`draft`},m),children:w(`draft.go`)}),e(r,{bare:!0,small:!0,onClick:()=>void p({kind:`summary`},h),children:w(`summary.go`)}),e(`label`,{class:`row grow`,children:[e(`input`,{type:`checkbox`,checked:s.value,onChange:({currentTarget:e})=>s.value=e.checked}),w(`incoming`)]}),i&&e(`span`,{class:`row`,children:[e(r,{bare:!0,small:!0,disabled:!u.trim(),onClick:()=>void p({kind:`translation`,original:u},g),children:w(`translation.go`)}),e(W,{chosen:f,onChoose:e=>{o.value=e,_?.kind===`translation`&&(a.value=null)
}})]})]})]})}
function W({chosen:n,onChoose:r}){let i=h(()=>[...new Set([n,...a,...H])].map(e=>({code:e,name:t(e)})).sort((e,t)=>e.name.localeCompare(t.name)),[n])
;return e(`select`,{class:`field`,"aria-label":w(`translation.language`),value:n,onChange:({currentTarget:e})=>r(e.value),children:i.map(({code:t,name:n})=>e(`option`,{value:t,children:n},t))})}
function G({one:t,onSend:n,shown:{kind:i,text:a,error:o,sources:s,original:c=``}}){let l=()=>k(t.model).suggestion.value=null
,u=e=>{if(l(),i===`draft`)return R(t,e);t.model.thread.post({op:`note`,text:i===`summary`?e:w(`translation.note`,{text:c.trim()})}),i!==`summary`&&(t.draft(`all`).value=``,n?.(e),document.getElementById(`write`)?.focus())
}
;return e(`section`,{class:`assist-card`,"aria-label":w(i),children:[e(`div`,{class:`row`,children:[e(`b`,{children:w(i)}),e(`span`,{class:`grow soft small-text`,role:`status`,children:!o&&w(a===void 0?`waiting`:a?`check`:`${i}.empty`)}),a&&e(r,{small:!0,onClick:()=>u(a),children:w(`${i}.confirm`)}),e(r,{bare:!0,small:!0,icon:b,iconLabel:w(`discard`),onClick:l})]}),e(y,{text:o}),a&&e(C,{text:a,markdown:!0}),s?.map(t=>e(V,{article:t},t.id))]})}
function K({session:t,note:n,isAutomatic:i,isTemporary:a}){let{busy:o,error:s,run:c}=f(N)
,l=u({isShown:!0,text:``}).current
,d=async e=>{let r=await M(()=>l.isShown,()=>F(t))
,i=n.peek()===l.text?``:n.peek()
;r&&l.isShown&&(!i||e)&&(l.text=r,n.value=L(i,r))
}
;return p(()=>{i&&n.peek()===l.text&&c(()=>d(!1))
},[i]),p(()=>()=>{l.isShown=!1,a&&n.peek()===l.text&&(n.value=``)
},[]),e(`div`,{class:`row assist-summary`,children:[e(`span`,{class:`grow soft small-text`,role:`status`,children:o.value?w(`waiting`):s.value||l.text&&w(`check`)}),e(r,{bare:!0,small:!0,disabled:o.value,onClick:()=>void c(()=>d(!0)),children:w(`summary.go`)})]})}
function q({model:t,event:n}){let{translatesIncoming:r,incoming:i}=k(t)
,a=n.type===`message`&&n.audience===`all`?S(n):``
;return i.get(n.seq)?.source!==a&&i.delete(n.seq),!r.value||!/\p{L}/u.test(a)?null:e(J,{model:t,seq:n.seq,source:a},a)}
function J({model:t,seq:i,source:a}){let{incoming:o}=k(t)
,{busy:s,error:l,run:d}=f(N)
,m=u(!0)
,h=async()=>{let e=await M(()=>m.current,()=>I(t.session,a,n.peek()))
;e&&m.current&&o.set(i,{source:a,text:e})
}
;return p(()=>(o.has(i)||d(h),()=>{m.current=!1
}),[]),e(`p`,{class:`assist-translation`,children:[e(c,{size:`small`}),e(`span`,{class:`unseen`,children:[w(`translation`),`: `]}),e(`span`,{dir:`auto`,children:s.value?w(`waiting`):l.value||o.get(i)?.text}),l.value&&e(r,{bare:!0,small:!0,onClick:()=>void d(h),children:w(`retry`)})]})}
export{B as Articles,U as AssistBar,K as Summary,q as Translation};