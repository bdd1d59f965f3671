import{$r as e,En as t,Hr as n,Jn as r,Pr as i,Tt as a,Vr as o,Wr as s,Xt as c,dt as l,ei as u,ft as d,mt as f,pt as p,qr as m,qt as h,ri as g,si as _,vt as v,zr as y,zt as b}from"./shared.js";import{x}from"./channels.js";import{E,M}from"./talk.js";var w=n({articles:`Articles`,"articles.search":`Search articles`,"articles.none":`No article matches.`,internal:`Internal`,insert:`Insert into reply`,waiting:`Waiting for the model…`,check:`Generated text. Please check it.`,failed:`The model gave no usable result.`,retry:`Try again`,discard:`Discard`,draft:`Draft`,"draft.go":`Draft a reply`,"draft.confirm":`Insert into reply`,"draft.empty":`The public articles do not answer this question.`,summary:`Summary`,"summary.go":`Summarize`,"summary.confirm":`Save as note`,"summary.empty":`The customer has not written yet.`,"summary.cut":`(This covers only the end of a long conversation.)`,incoming:`Translate incoming`,translation:`Translation`,"translation.go":`Translate to`,"translation.language":`Language of the reply`,"translation.confirm":`Send translation`,"translation.empty":`There is nothing to translate.`,"translation.note":`Before translation: {text}`},{de:()=>o(()=>import(`./assist-de.js`),[],import.meta.url)})
,T=31e4
,S=3
,D=()=>({suggestion:e(null),translatesIncoming:e(!1),target:e(``),incoming:new Map})
,O=new WeakMap
;function k(e){let t=O.get(e)??D()
;return O.set(e,t),t}
var A=[]
,j=0
;async function C(e,t){j<S?j+=1:await new Promise(e=>A.push(e));
try{return e()?await t():void 0}finally{let e=A.pop()
;e?e():--j
}}
var N=e=>e.code===`model_failed`?w(`failed`):f(e)
,P=e=>r(`POST /v1/sessions/{session}/assist/draft`,{path:{session:e},body:{},timeoutMs:T})
;async function F(e){let t={language:s.peek()}
,{text:n,cut:i}=await r(`POST /v1/sessions/{session}/assist/summary`,{path:{session:e},body:t,timeoutMs:T})
;return i?`${n}
${w(`summary.cut`)}`:n}
async function I(e,t,n){return(await r(`POST /v1/sessions/{session}/assist/translation`,{path:{session:e},body:{text:t,language:n},timeoutMs:T})).text}
var L=(e,t)=>e.trim()?`${e.trimEnd()}

${t}`:t
;function R(e,t){e.to.value=`all`,e.draft(`all`).value=L(e.draft(`all`).value,t),document.getElementById(`write`)?.focus()
}
var z=8
;function B({one:e}){let n=m(``)
,{customer:i,audience:o}=e.facts.value
,s=x(e.model).value.events.findLast(e=>e.type===`message`&&e.by===i&&e.audience===`all`&&!e.answer)
,c=n.value||(s?.type===`message`?s.text:``)
,u={path:{session:e.session},body:{query:c,limit:n.value?z:null}}
,{data:d,problem:f}=p(async()=>c?r(`POST /v1/sessions/{session}/assist/articles`,u):null,JSON.stringify(u))
;return t(`section`,{class:`assist-articles`,"aria-label":w(`articles`),children:[t(`h2`,{children:w(`articles`)}),t(`input`,{type:`search`,class:`field`,"aria-label":w(`articles.search`),placeholder:w(`articles.search`),onChange:({currentTarget:e})=>n.value=e.value.trim(),onInput:({currentTarget:e})=>{e.value||(n.value=``)
}}),d.value?.articles.map(n=>t(V,{article:n,children:n.message&&o===`all`&&t(a,{small:!0,onClick:()=>R(e,n.message??``),children:w(`insert`)})},n.id)),d.value?.articles.length===0&&t(`p`,{class:`soft`,children:w(`articles.none`)}),f.value&&t(v,{text:l(f.value)})]})}
function V({article:e,children:n}){return t(`details`,{class:`assist-article`,children:[t(`summary`,{children:[t(`bdi`,{children:e.title}),` `,e.internal&&t(`span`,{class:`chip`,children:[t(h,{size:`small`}),w(`internal`)]})]}),t(M,{text:e.text,markdown:!0}),n]})}
var H=`bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi`.split(` `)
;function U({one:e,onSend:n}){let{suggestion:r,target:i,translatesIncoming:o}=k(e.model)
,{data:c,contact:u}=e.facts.value
,d=e.draft(`all`).value
,f=i.value||c[`customer.language`]||u.language||s.value
,p=async(e,t)=>{r.value=e;
let n=()=>r.peek()===e
,i=await C(n,t).catch(e=>({error:l(e,N)}))
;n()&&(r.value={...e,...i})
}
,m=async()=>{let{text:t,sources:n}=await P(e.session)
;return{text:t??``,sources:n}}
,h=async()=>({text:await F(e.session)})
,g=async()=>({text:await I(e.session,d,f)})
,_=r.value
,v=_?.kind!==`translation`||_.original===d&&n
;return t(`div`,{class:`assist`,children:[_&&v&&t(G,{one:e,onSend:n,shown:_}),t(`div`,{class:`assist-bar`,children:[n&&t(a,{bare:!0,small:!0,onClick:()=>void p({kind:`draft`},m),children:w(`draft.go`)}),t(a,{bare:!0,small:!0,onClick:()=>void p({kind:`summary`},h),children:w(`summary.go`)}),t(`label`,{class:`row grow`,children:[t(`input`,{type:`checkbox`,checked:o.value,onChange:({currentTarget:e})=>o.value=e.checked}),w(`incoming`)]}),n&&t(`span`,{class:`row`,children:[t(a,{bare:!0,small:!0,disabled:!d.trim(),onClick:()=>void p({kind:`translation`,original:d},g),children:w(`translation.go`)}),t(W,{chosen:f,onChoose:e=>{i.value=e,_?.kind===`translation`&&(r.value=null)
}})]})]})]})}
function W({chosen:e,onChoose:n}){let r=u(()=>[...new Set([e,...y,...H])].map(e=>({code:e,name:i(e)})).sort((e,t)=>e.name.localeCompare(t.name)),[e])
;return t(`select`,{class:`field`,"aria-label":w(`translation.language`),value:e,onChange:({currentTarget:e})=>n(e.value),children:r.map(({code:e,name:n})=>t(`option`,{value:e,children:n},e))})}
function G({one:e,onSend:n,shown:{kind:r,text:i,error:o,sources:s,original:c=``}}){let l=()=>k(e.model).suggestion.value=null
,u=t=>{if(l(),r===`draft`)return R(e,t);e.model.thread.post({op:`note`,text:r===`summary`?t:w(`translation.note`,{text:c.trim()})}),r!==`summary`&&(n?.(t),document.getElementById(`write`)?.focus())
}
;return t(`section`,{class:`assist-card`,"aria-label":w(r),children:[t(`div`,{class:`row`,children:[t(`b`,{children:w(r)}),t(`span`,{class:`grow soft small-text`,role:`status`,children:!o&&w(i===void 0?`waiting`:i?`check`:`${r}.empty`)}),i&&t(a,{small:!0,onClick:()=>u(i),children:w(`${r}.confirm`)}),t(a,{bare:!0,small:!0,icon:b,iconLabel:w(`discard`),onClick:l})]}),t(v,{text:o}),i&&t(M,{text:i,markdown:!0}),s?.map(e=>t(V,{article:e},e.id))]})}
function K({session:e,note:n,isAutomatic:r,isTemporary:i}){let{busy:o,error:s,run:c}=d(N)
,l=g({isShown:!0,text:``}).current
,u=async t=>{let r=await C(()=>l.isShown,()=>F(e))
,i=n.peek()===l.text?``:n.peek()
;r&&l.isShown&&(!i||t)&&(l.text=r,n.value=L(i,r))
}
;return _(()=>{r&&n.peek()===l.text&&c(()=>u(!1))
},[r]),_(()=>()=>{l.isShown=!1,i&&n.peek()===l.text&&(n.value=``)
},[]),t(`div`,{class:`row assist-summary`,children:[t(`span`,{class:`grow soft small-text`,role:`status`,children:o.value?w(`waiting`):s.value||l.text&&w(`check`)}),t(a,{bare:!0,small:!0,disabled:o.value,onClick:()=>void c(()=>u(!0)),children:w(`summary.go`)})]})}
function q({model:e,event:n}){let{translatesIncoming:r,incoming:i}=k(e)
,a=n.type===`message`&&n.audience===`all`?E(n):``
;return i.get(n.seq)?.source!==a&&i.delete(n.seq),!r.value||!/\p{L}/u.test(a)?null:t(J,{model:e,seq:n.seq,source:a},a)}
function J({model:e,seq:n,source:r}){let{incoming:i}=k(e)
,{busy:o,error:l,run:u}=d(N)
,f=g(!0)
,p=async()=>{let t=await C(()=>f.current,()=>I(e.session,r,s.peek()))
;t&&f.current&&i.set(n,{source:r,text:t})
}
;return _(()=>(i.has(n)||u(p),()=>{f.current=!1
}),[]),t(`p`,{class:`assist-translation`,children:[t(c,{size:`small`}),t(`span`,{class:`unseen`,children:[w(`translation`),`: `]}),t(`span`,{dir:`auto`,children:o.value?w(`waiting`):l.value||i.get(n)?.text}),l.value&&t(a,{bare:!0,small:!0,onClick:()=>void u(p),children:w(`retry`)})]})}
export{B as Articles,U as AssistBar,K as Summary,q as Translation};