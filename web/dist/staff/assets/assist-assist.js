import{Fr as e,Ir as t,Jn as n,Jr as r,Nr as i,Or as a,Rr as o,Tn as s,Tt as c,Vr as l,Xt as u,Zr as d,dt as f,ft as p,mt as m,pt as h,qr as g,qt as _,ti as v,vt as y,zt as b}from"./shared.js";import{c as x}from"./channels.js";import{T as S,y as C}from"./talk.js";var w=t({articles:`Articles`,"articles.search":`Search articles`,"articles.none":`No article matches.`,internal:`Internal`,insert:`Insert into reply`,waiting:`Waiting for the model…`,check:`Generated text. Please check it.`,failed:`The model gave no usable result.`,retry:`Try again`,discard:`Discard`,draft:`Draft`,"draft.go":`Draft a reply`,"draft.confirm":`Insert into reply`,"draft.empty":`The public articles do not answer this question.`,summary:`Summary`,"summary.go":`Summarize`,"summary.confirm":`Save as note`,"summary.empty":`The customer has not written yet.`,"summary.cut":`(This covers only the end of a long conversation.)`,incoming:`Translate incoming`,translation:`Translation`,"translation.go":`Translate to`,"translation.language":`Language of the reply`,"translation.confirm":`Send translation`,"translation.empty":`There is nothing to translate.`,"translation.note":`Before translation: {text}`},{de:()=>e(()=>import(`./assist-de.js`),[],import.meta.url)})
,T=31e4
,E=3
,D=()=>({suggestion:g(null),translatesIncoming:g(!1),target:g(``),incoming:new Map})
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
,P=e=>n(`POST /v1/sessions/{session}/assist/draft`,{path:{session:e},body:{},timeoutMs:T})
;async function F(e){let t={language:o.peek()}
,{text:r,cut:i}=await n(`POST /v1/sessions/{session}/assist/summary`,{path:{session:e},body:t,timeoutMs:T})
;return i?`${r}
${w(`summary.cut`)}`:r}
async function I(e,t,r){return(await n(`POST /v1/sessions/{session}/assist/translation`,{path:{session:e},body:{text:t,language:r},timeoutMs:T})).text}
var L=(e,t)=>e.trim()?`${e.trimEnd()}

${t}`:t
;function R(e,t){e.to.value=`all`,e.draft(`all`).value=L(e.draft(`all`).value,t),document.getElementById(`write`)?.focus()
}
var z=8
;function B({one:e}){let t=l(``)
,{customer:r,audience:i}=e.facts.value
,a=x(e.model).value.events.findLast(e=>e.type===`message`&&e.by===r&&e.audience===`all`&&!e.answer)
,o=t.value||(a?.type===`message`?a.text:``)
,u={path:{session:e.session},body:{query:o,limit:t.value?z:null}}
,{data:d,problem:p}=h(async()=>o?n(`POST /v1/sessions/{session}/assist/articles`,u):null,JSON.stringify(u))
;return s(`section`,{class:`assist-articles`,"aria-label":w(`articles`),children:[s(`h2`,{children:w(`articles`)}),s(`input`,{type:`search`,class:`field`,"aria-label":w(`articles.search`),placeholder:w(`articles.search`),onChange:({currentTarget:e})=>t.value=e.value.trim(),onInput:({currentTarget:e})=>{e.value||(t.value=``)
}}),d.value?.articles.map(t=>s(V,{article:t,children:t.message&&i===`all`&&s(c,{small:!0,onClick:()=>R(e,t.message??``),children:w(`insert`)})},t.id)),d.value?.articles.length===0&&s(`p`,{class:`soft`,children:w(`articles.none`)}),p.value&&s(y,{text:f(p.value)})]})}
function V({article:e,children:t}){return s(`details`,{class:`assist-article`,children:[s(`summary`,{children:[s(`bdi`,{children:e.title}),` `,e.internal&&s(`span`,{class:`chip`,children:[s(_,{size:`small`}),w(`internal`)]})]}),s(S,{text:e.text,markdown:!0}),t]})}
var H=`bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi`.split(` `)
;function U({one:e,onSend:t}){let{suggestion:n,target:r,translatesIncoming:i}=k(e.model)
,{data:a,contact:l}=e.facts.value
,u=e.draft(`all`).value
,d=r.value||a[`customer.language`]||l.language||o.value
,p=async(e,t)=>{n.value=e;
let r=()=>n.peek()===e
,i=await M(r,t).catch(e=>({error:f(e,N)}))
;r()&&(n.value={...e,...i})
}
,m=async()=>{let{text:t,sources:n}=await P(e.session)
;return{text:t??``,sources:n}}
,h=async()=>({text:await F(e.session)})
,g=async()=>({text:await I(e.session,u,d)})
,_=n.value
,v=_?.kind!==`translation`||_.original===u&&t
;return s(`div`,{class:`assist`,children:[_&&v&&s(G,{one:e,onSend:t,shown:_}),s(`div`,{class:`assist-bar`,children:[t&&s(c,{bare:!0,small:!0,onClick:()=>void p({kind:`draft`},m),children:w(`draft.go`)}),s(c,{bare:!0,small:!0,onClick:()=>void p({kind:`summary`},h),children:w(`summary.go`)}),s(`label`,{class:`row grow`,children:[s(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),w(`incoming`)]}),t&&s(`span`,{class:`row`,children:[s(c,{bare:!0,small:!0,disabled:!u.trim(),onClick:()=>void p({kind:`translation`,original:u},g),children:w(`translation.go`)}),s(W,{chosen:d,onChoose:e=>{r.value=e,_?.kind===`translation`&&(n.value=null)
}})]})]})]})}
function W({chosen:e,onChoose:t}){let n=r(()=>[...new Set([e,...i,...H])].map(e=>({code:e,name:a(e)})).sort((e,t)=>e.name.localeCompare(t.name)),[e])
;return s(`select`,{class:`field`,"aria-label":w(`translation.language`),value:e,onChange:({currentTarget:e})=>t(e.value),children:n.map(({code:e,name:t})=>s(`option`,{value:e,children:t},e))})}
function G({one:e,onSend:t,shown:{kind:n,text:r,error:i,sources:a,original:o=``}}){let l=()=>k(e.model).suggestion.value=null
,u=r=>{if(l(),n===`draft`)return R(e,r);e.model.thread.post({op:`note`,text:n===`summary`?r:w(`translation.note`,{text:o.trim()})}),n!==`summary`&&(e.draft(`all`).value=``,t?.(r),document.getElementById(`write`)?.focus())
}
;return s(`section`,{class:`assist-card`,"aria-label":w(n),children:[s(`div`,{class:`row`,children:[s(`b`,{children:w(n)}),s(`span`,{class:`grow soft small-text`,role:`status`,children:!i&&w(r===void 0?`waiting`:r?`check`:`${n}.empty`)}),r&&s(c,{small:!0,onClick:()=>u(r),children:w(`${n}.confirm`)}),s(c,{bare:!0,small:!0,icon:b,iconLabel:w(`discard`),onClick:l})]}),s(y,{text:i}),r&&s(S,{text:r,markdown:!0}),a?.map(e=>s(V,{article:e},e.id))]})}
function K({session:e,note:t,isAutomatic:n,isTemporary:r}){let{busy:i,error:a,run:o}=p(N)
,l=d({isShown:!0,text:``}).current
,u=async n=>{let r=await M(()=>l.isShown,()=>F(e))
,i=t.peek()===l.text?``:t.peek()
;r&&l.isShown&&(!i||n)&&(l.text=r,t.value=L(i,r))
}
;return v(()=>{n&&t.peek()===l.text&&o(()=>u(!1))
},[n]),v(()=>()=>{l.isShown=!1,r&&t.peek()===l.text&&(t.value=``)
},[]),s(`div`,{class:`row assist-summary`,children:[s(`span`,{class:`grow soft small-text`,role:`status`,children:i.value?w(`waiting`):a.value||l.text&&w(`check`)}),s(c,{bare:!0,small:!0,disabled:i.value,onClick:()=>void o(()=>u(!0)),children:w(`summary.go`)})]})}
function q({model:e,event:t}){let{translatesIncoming:n,incoming:r}=k(e)
,i=t.type===`message`&&t.audience===`all`?C(t):``
;return r.get(t.seq)?.source!==i&&r.delete(t.seq),!n.value||!/\p{L}/u.test(i)?null:s(J,{model:e,seq:t.seq,source:i},i)}
function J({model:e,seq:t,source:n}){let{incoming:r}=k(e)
,{busy:i,error:a,run:l}=p(N)
,f=d(!0)
,m=async()=>{let i=await M(()=>f.current,()=>I(e.session,n,o.peek()))
;i&&f.current&&r.set(t,{source:n,text:i})
}
;return v(()=>(r.has(t)||l(m),()=>{f.current=!1
}),[]),s(`p`,{class:`assist-translation`,children:[s(u,{size:`small`}),s(`span`,{class:`unseen`,children:[w(`translation`),`: `]}),s(`span`,{dir:`auto`,children:i.value?w(`waiting`):a.value||r.get(t)?.text}),a.value&&s(c,{bare:!0,small:!0,onClick:()=>void l(m),children:w(`retry`)})]})}
export{B as Articles,U as AssistBar,K as Summary,q as Translation};