import{Ct as e,Ir as t,Mr as n,Or as r,Pt as i,Q as a,Sr as o,X as s,Y as c,Z as l,_r as u,gr as d,jt as f,kn as p,kr as m,ln as h,lr as g,lt as _,mr as v,nt as y,yr as b}from"./shared.js";import{c as x}from"./channels.js";import{O as S,S as C}from"./talk.js";var w=u({articles:`Articles`,"articles.search":`Search articles`,"articles.none":`No article matches.`,internal:`Internal`,insert:`Insert into reply`,waiting:`Waiting for the model…`,check:`Generated text. Please check it.`,failed:`The model gave no usable result.`,retry:`Try again`,discard:`Discard`,draft:`Draft`,"draft.go":`Draft a reply`,"draft.confirm":`Insert into reply`,"draft.empty":`The public articles do not answer this question.`,summary:`Summary`,"summary.go":`Summarize`,"summary.confirm":`Save as note`,"summary.empty":`The customer has not written yet.`,"summary.cut":`(This covers only the end of a long conversation.)`,incoming:`Translate incoming`,translation:`Translation`,"translation.go":`Translate to`,"translation.language":`Language of the reply`,"translation.confirm":`Send translation`,"translation.empty":`There is nothing to translate.`,"translation.note":`Before translation: {text}`},{de:()=>d(()=>import(`./assist-de.js`),[],import.meta.url)})
,T=31e4
,E=3
,D=()=>({suggestion:r(null),translatesIncoming:r(!1),target:r(``),incoming:new Map})
,O=new WeakMap
;function k(e){let t=O.get(e)??D()
;return O.set(e,t),t}
var A=[]
,j=0
;async function M(e,t){j<E?j+=1:await new Promise(e=>A.push(e));
try{return e()?await t():void 0}finally{let e=A.pop()
;e?e():--j
}}
var N=e=>e.code===`model_failed`?w(`failed`):a(e)
,P=e=>p(`POST /v1/sessions/{session}/assist/draft`,{path:{session:e},body:{},timeoutMs:T})
;async function F(e){let t={language:b.peek()}
,{text:n,cut:r}=await p(`POST /v1/sessions/{session}/assist/summary`,{path:{session:e},body:t,timeoutMs:T})
;return r?`${n}
${w(`summary.cut`)}`:n}
async function I(e,t,n){return(await p(`POST /v1/sessions/{session}/assist/translation`,{path:{session:e},body:{text:t,language:n},timeoutMs:T})).text}
var L=(e,t)=>e.trim()?`${e.trimEnd()}

${t}`:t
;function R(e,t){e.to.value=`all`,e.draft(`all`).value=L(e.draft(`all`).value,t),document.getElementById(`write`)?.focus()
}
var z=8
;function B({one:e}){let t=o(``)
,{customer:n,audience:r}=e.facts.value
,i=x(e.model).value.events.findLast(e=>e.type===`message`&&e.by===n&&e.audience===`all`&&!e.answer)
,a=t.value||(i?.type===`message`?i.text:``)
,s={path:{session:e.session},body:{query:a,limit:t.value?z:null}}
,{data:u,problem:d}=l(async()=>a?p(`POST /v1/sessions/{session}/assist/articles`,s):null,JSON.stringify(s))
;return h(`section`,{class:`assist-articles`,"aria-label":w(`articles`),children:[h(`h2`,{children:w(`articles`)}),h(`input`,{type:`search`,class:`field`,"aria-label":w(`articles.search`),placeholder:w(`articles.search`),onChange:({currentTarget:e})=>t.value=e.value.trim(),onInput:({currentTarget:e})=>{e.value||(t.value=``)
}}),u.value?.articles.map(t=>h(V,{article:t,children:t.message&&r===`all`&&h(_,{small:!0,onClick:()=>R(e,t.message??``),children:w(`insert`)})},t.id)),u.value?.articles.length===0&&h(`p`,{class:`soft`,children:w(`articles.none`)}),d.value&&h(y,{text:c(d.value)})]})}
function V({article:e,children:t}){return h(`details`,{class:`assist-article`,children:[h(`summary`,{children:[h(`bdi`,{children:e.title}),` `,e.internal&&h(`span`,{class:`chip`,children:[h(f,{size:`small`}),w(`internal`)]})]}),h(S,{text:e.text,markdown:!0}),t]})}
var H=`bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi`.split(` `)
;function U({one:e,onSend:t}){let{suggestion:n,target:r,translatesIncoming:i}=k(e.model)
,{data:a,contact:o}=e.facts.value
,s=e.draft(`all`).value
,l=r.value||a[`customer.language`]||o.language||b.value
,u=async(e,t)=>{n.value=e;
let r=()=>n.peek()===e
,i=await M(r,t).catch(e=>({error:c(e,N)}))
;r()&&(n.value={...e,...i})
}
,d=async()=>{let{text:t,sources:n}=await P(e.session)
;return{text:t??``,sources:n}}
,f=async()=>({text:await F(e.session)})
,p=async()=>({text:await I(e.session,s,l)})
,m=n.value
,g=m?.kind!==`translation`||m.original===s&&t
;return h(`div`,{class:`assist`,children:[m&&g&&h(G,{one:e,onSend:t,shown:m}),h(`div`,{class:`assist-bar`,children:[t&&h(_,{bare:!0,small:!0,onClick:()=>void u({kind:`draft`},d),children:w(`draft.go`)}),h(_,{bare:!0,small:!0,onClick:()=>void u({kind:`summary`},f),children:w(`summary.go`)}),h(`label`,{class:`row grow`,children:[h(`input`,{type:`checkbox`,checked:i.value,onChange:({currentTarget:e})=>i.value=e.checked}),w(`incoming`)]}),t&&h(`span`,{class:`row`,children:[h(_,{bare:!0,small:!0,disabled:!s.trim(),onClick:()=>void u({kind:`translation`,original:s},p),children:w(`translation.go`)}),h(W,{chosen:l,onChoose:e=>{r.value=e,m?.kind===`translation`&&(n.value=null)
}})]})]})]})}
function W({chosen:e,onChoose:t}){let n=m(()=>[...new Set([e,...v,...H])].map(e=>({code:e,name:g(e)})).sort((e,t)=>e.name.localeCompare(t.name)),[e])
;return h(`select`,{class:`field`,"aria-label":w(`translation.language`),value:e,onChange:({currentTarget:e})=>t(e.value),children:n.map(({code:e,name:t})=>h(`option`,{value:e,children:t},e))})}
function G({one:t,onSend:n,shown:{kind:r,text:i,error:a,sources:o,original:s=``}}){let c=()=>k(t.model).suggestion.value=null
,l=e=>{if(c(),r===`draft`)return R(t,e);t.model.thread.post({op:`note`,text:r===`summary`?e:w(`translation.note`,{text:s.trim()})}),r!==`summary`&&(t.draft(`all`).value=``,n?.(e),document.getElementById(`write`)?.focus())
}
;return h(`section`,{class:`assist-card`,"aria-label":w(r),children:[h(`div`,{class:`row`,children:[h(`b`,{children:w(r)}),h(`span`,{class:`grow soft small-text`,role:`status`,children:!a&&w(i===void 0?`waiting`:i?`check`:`${r}.empty`)}),i&&h(_,{small:!0,onClick:()=>l(i),children:w(`${r}.confirm`)}),h(_,{bare:!0,small:!0,icon:e,iconLabel:w(`discard`),onClick:c})]}),h(y,{text:a}),i&&h(S,{text:i,markdown:!0}),o?.map(e=>h(V,{article:e},e.id))]})}
function K({session:e,note:r,isAutomatic:i,isTemporary:a}){let{busy:o,error:c,run:l}=s(N)
,u=n({isShown:!0,text:``}).current
,d=async t=>{let n=await M(()=>u.isShown,()=>F(e))
,i=r.peek()===u.text?``:r.peek()
;n&&u.isShown&&(!i||t)&&(u.text=n,r.value=L(i,n))
}
;return t(()=>{i&&r.peek()===u.text&&l(()=>d(!1))
},[i]),t(()=>()=>{u.isShown=!1,a&&r.peek()===u.text&&(r.value=``)
},[]),h(`div`,{class:`row assist-summary`,children:[h(`span`,{class:`grow soft small-text`,role:`status`,children:o.value?w(`waiting`):c.value||u.text&&w(`check`)}),h(_,{bare:!0,small:!0,disabled:o.value,onClick:()=>void l(()=>d(!0)),children:w(`summary.go`)})]})}
function q({model:e,event:t}){let{translatesIncoming:n,incoming:r}=k(e)
,i=t.type===`message`&&t.audience===`all`?C(t):``
;return r.get(t.seq)?.source!==i&&r.delete(t.seq),!n.value||!/\p{L}/u.test(i)?null:h(J,{model:e,seq:t.seq,source:i},i)}
function J({model:e,seq:r,source:a}){let{incoming:o}=k(e)
,{busy:c,error:l,run:u}=s(N)
,d=n(!0)
,f=async()=>{let t=await M(()=>d.current,()=>I(e.session,a,b.peek()))
;t&&d.current&&o.set(r,{source:a,text:t})
}
;return t(()=>(o.has(r)||u(f),()=>{d.current=!1
}),[]),h(`p`,{class:`assist-translation`,children:[h(i,{size:`small`}),h(`span`,{class:`unseen`,children:[w(`translation`),`: `]}),h(`span`,{dir:`auto`,children:c.value?w(`waiting`):l.value||o.get(r)?.text}),l.value&&h(_,{bare:!0,small:!0,onClick:()=>void u(f),children:w(`retry`)})]})}
export{B as Articles,U as AssistBar,K as Summary,q as Translation};