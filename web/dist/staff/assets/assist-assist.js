import{En as e,Gr as t,Hr as n,Lr as r,Tt as i,Wr as a,Xr as o,Xt as s,Zn as c,dt as l,ft as u,mt as d,ni as f,oi as p,pt as m,qr as h,qt as g,ri as _,ui as v,vt as y,zt as b}from"./shared.js";import{x}from"./channels.js";import{A as S,w as C}from"./talk.js";var w=t({articles:`Articles`,"articles.search":`Search articles`,"articles.none":`No article matches.`,internal:`Internal`,insert:`Insert into reply`,waiting:`Waiting for the model…`,check:`Generated text. Please check it.`,failed:`The model gave no usable result.`,retry:`Try again`,discard:`Discard`,draft:`Draft`,"draft.go":`Draft a reply`,"draft.confirm":`Insert into reply`,"draft.empty":`The public articles do not answer this question.`,summary:`Summary`,"summary.go":`Summarize`,"summary.confirm":`Save as note`,"summary.empty":`The customer has not written yet.`,"summary.cut":`(This covers only the end of a long conversation.)`,incoming:`Translate incoming`,translation:`Translation`,"translation.go":`Translate to`,"translation.language":`Language of the reply`,"translation.confirm":`Send translation`,"translation.empty":`There is nothing to translate.`,"translation.note":`Before translation: {text}`},{de:()=>a(()=>import(`./assist-de.js`),[],import.meta.url)})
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
var N=e=>e.code===`model_failed`?w(`failed`):d(e)
,P=e=>c(`POST /v1/sessions/{session}/assist/draft`,{path:{session:e},body:{},timeoutMs:T})
;async function F(e){let t={language:h.peek()}
,{text:n,cut:r}=await c(`POST /v1/sessions/{session}/assist/summary`,{path:{session:e},body:t,timeoutMs:T})
;return r?`${n}
${w(`summary.cut`)}`:n}
async function I(e,t,n){return(await c(`POST /v1/sessions/{session}/assist/translation`,{path:{session:e},body:{text:t,language:n},timeoutMs:T})).text}
var L=(e,t)=>e.trim()?`${e.trimEnd()}

${t}`:t
;function R(e,t){e.to.value=`all`,e.draft(`all`).value=L(e.draft(`all`).value,t),document.getElementById(`write`)?.focus()
}
var z=8
;function B({one:t}){let n=o(``)
,{customer:r,audience:a}=t.facts.value
,s=x(t.model).value.events.findLast(e=>e.type===`message`&&e.by===r&&e.audience===`all`&&!e.answer)
,u=n.value||(s?.type===`message`?s.text:``)
,d={path:{session:t.session},body:{query:u,limit:n.value?z:null}}
,{data:f,problem:p}=m(async()=>u?c(`POST /v1/sessions/{session}/assist/articles`,d):null,JSON.stringify(d))
;return e(`section`,{class:`assist-articles`,"aria-label":w(`articles`),children:[e(`h2`,{children:w(`articles`)}),e(`input`,{type:`search`,class:`field`,"aria-label":w(`articles.search`),placeholder:w(`articles.search`),onChange:({currentTarget:e})=>n.value=e.value.trim(),onInput:({currentTarget:e})=>{e.value||(n.value=``)
}}),f.value?.articles.map(n=>e(V,{article:n,children:n.message&&a===`all`&&e(i,{small:!0,onClick:()=>R(t,n.message??``),children:w(`insert`)})},n.id)),f.value?.articles.length===0&&e(`p`,{class:`soft`,children:w(`articles.none`)}),p.value&&e(y,{text:l(p.value)})]})}
function V({article:t,children:n}){return e(`details`,{class:`assist-article`,children:[e(`summary`,{children:[e(`bdi`,{children:t.title}),` `,t.internal&&e(`span`,{class:`chip`,children:[e(g,{size:`small`}),w(`internal`)]})]}),e(S,{text:t.text,markdown:!0}),n]})}
var H=`bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi`.split(` `)
;function U({one:t,onSend:n}){let{suggestion:r,target:a,translatesIncoming:o}=k(t.model)
,{data:s,contact:c}=t.facts.value
,u=t.draft(`all`).value
,d=a.value||s[`customer.language`]||c.language||h.value
,f=async(e,t)=>{r.value=e;
let n=()=>r.peek()===e
,i=await M(n,t).catch(e=>({error:l(e,N)}))
;n()&&(r.value={...e,...i})
}
,p=async()=>{let{text:e,sources:n}=await P(t.session)
;return{text:e??``,sources:n}}
,m=async()=>({text:await F(t.session)})
,g=async()=>({text:await I(t.session,u,d)})
,_=r.value
,v=_?.kind!==`translation`||_.original===u&&n
;return e(`div`,{class:`assist`,children:[_&&v&&e(G,{one:t,onSend:n,shown:_}),e(`div`,{class:`assist-bar`,children:[n&&e(i,{bare:!0,small:!0,onClick:()=>void f({kind:`draft`},p),children:w(`draft.go`)}),e(i,{bare:!0,small:!0,onClick:()=>void f({kind:`summary`},m),children:w(`summary.go`)}),e(`label`,{class:`row grow`,children:[e(`input`,{type:`checkbox`,checked:o.value,onChange:({currentTarget:e})=>o.value=e.checked}),w(`incoming`)]}),n&&e(`span`,{class:`row`,children:[e(i,{bare:!0,small:!0,disabled:!u.trim(),onClick:()=>void f({kind:`translation`,original:u},g),children:w(`translation.go`)}),e(W,{chosen:d,onChoose:e=>{a.value=e,_?.kind===`translation`&&(r.value=null)
}})]})]})]})}
function W({chosen:t,onChoose:i}){let a=_(()=>[...new Set([t,...n,...H])].map(e=>({code:e,name:r(e)})).sort((e,t)=>e.name.localeCompare(t.name)),[t])
;return e(`select`,{class:`field`,"aria-label":w(`translation.language`),value:t,onChange:({currentTarget:e})=>i(e.value),children:a.map(({code:t,name:n})=>e(`option`,{value:t,children:n},t))})}
function G({one:t,onSend:n,shown:{kind:r,text:a,error:o,sources:s,original:c=``}}){let l=()=>k(t.model).suggestion.value=null
,u=e=>{if(l(),r===`draft`)return R(t,e);t.model.thread.post({op:`note`,text:r===`summary`?e:w(`translation.note`,{text:c.trim()})}),r!==`summary`&&(t.draft(`all`).value=``,n?.(e),document.getElementById(`write`)?.focus())
}
;return e(`section`,{class:`assist-card`,"aria-label":w(r),children:[e(`div`,{class:`row`,children:[e(`b`,{children:w(r)}),e(`span`,{class:`grow soft small-text`,role:`status`,children:!o&&w(a===void 0?`waiting`:a?`check`:`${r}.empty`)}),a&&e(i,{small:!0,onClick:()=>u(a),children:w(`${r}.confirm`)}),e(i,{bare:!0,small:!0,icon:b,iconLabel:w(`discard`),onClick:l})]}),e(y,{text:o}),a&&e(S,{text:a,markdown:!0}),s?.map(t=>e(V,{article:t},t.id))]})}
function K({session:t,note:n,isAutomatic:r,isTemporary:a}){let{busy:o,error:s,run:c}=u(N)
,l=p({isShown:!0,text:``}).current
,d=async e=>{let r=await M(()=>l.isShown,()=>F(t))
,i=n.peek()===l.text?``:n.peek()
;r&&l.isShown&&(!i||e)&&(l.text=r,n.value=L(i,r))
}
;return v(()=>{r&&n.peek()===l.text&&c(()=>d(!1))
},[r]),v(()=>()=>{l.isShown=!1,a&&n.peek()===l.text&&(n.value=``)
},[]),e(`div`,{class:`row assist-summary`,children:[e(`span`,{class:`grow soft small-text`,role:`status`,children:o.value?w(`waiting`):s.value||l.text&&w(`check`)}),e(i,{bare:!0,small:!0,disabled:o.value,onClick:()=>void c(()=>d(!0)),children:w(`summary.go`)})]})}
function q({model:t,event:n}){let{translatesIncoming:r,incoming:i}=k(t)
,a=n.type===`message`&&n.audience===`all`?C(n):``
;return i.get(n.seq)?.source!==a&&i.delete(n.seq),!r.value||!/\p{L}/u.test(a)?null:e(J,{model:t,seq:n.seq,source:a},a)}
function J({model:t,seq:n,source:r}){let{incoming:a}=k(t)
,{busy:o,error:c,run:l}=u(N)
,d=p(!0)
,f=async()=>{let e=await M(()=>d.current,()=>I(t.session,r,h.peek()))
;e&&d.current&&a.set(n,{source:r,text:e})
}
;return v(()=>(a.has(n)||l(f),()=>{d.current=!1
}),[]),e(`p`,{class:`assist-translation`,children:[e(s,{size:`small`}),e(`span`,{class:`unseen`,children:[w(`translation`),`: `]}),e(`span`,{dir:`auto`,children:o.value?w(`waiting`):c.value||a.get(n)?.text}),c.value&&e(i,{bare:!0,small:!0,onClick:()=>void l(f),children:w(`retry`)})]})}
export{B as Articles,U as AssistBar,K as Summary,q as Translation};