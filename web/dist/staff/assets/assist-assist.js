import{Br as e,Bt as t,Fr as n,Kr as r,Lr as i,Mt as a,Pr as o,Ut as S,Vn as c,Xr as l,at as u,dt as d,ei as f,it as p,ot as m,rt as h,vt as v,yn as _}from"./shared.js";import{x}from"./channels.js";import{L,j}from"./talk.js";import{g,s}from"./work.js";var C=n({articles:`Articles`,"articles.search":`Search articles`,"articles.none":`No article matches.`,internal:`Internal`,insert:`Insert into reply`,waiting:`Waiting for the model…`,check:`Generated text. Please check it.`,failed:`The model gave no usable result.`,retry:`Try again`,discard:`Discard`,draft:`Draft`,"draft.go":`Draft a reply`,"draft.confirm":`Insert into reply`,"draft.empty":`The public articles do not answer this question.`,summary:`Summary`,"summary.go":`Summarize`,"summary.confirm":`Save as note`,"summary.empty":`The customer has not written yet.`,"summary.cut":`(This covers only the end of a long conversation.)`,incoming:`Translate incoming`,translation:`Translation`,"translation.go":`Translate to`,"translation.language":`Language of the reply`,"translation.confirm":`Send translation`,"translation.empty":`There is nothing to translate.`,"translation.note":`Before translation: {text}`},{de:()=>o(()=>import(`./assist-de.js`),[],import.meta.url)})
,w=31e4
,T=3
,E=()=>({suggestion:r(null),translatesIncoming:r(!1),target:r(``),incoming:new Map})
,D=new WeakMap
;function O(e){let t=D.get(e)??E()
;return D.set(e,t),t}
var k=[]
,A=0
;async function b(e,t){A<T?A+=1:await new Promise(e=>k.push(e));
try{return e()?await t():void 0}finally{let e=k.pop()
;e?e():--A
}}
var M=e=>e.code===`model_failed`?C(`failed`):m(e)
,N=e=>c(`POST /v1/sessions/{session}/assist/draft`,{path:{session:e},body:{},timeoutMs:w})
;async function P(e){let t={language:i.peek()}
,{text:n,cut:r}=await c(`POST /v1/sessions/{session}/assist/summary`,{path:{session:e},body:t,timeoutMs:w})
;return r?`${n}
${C(`summary.cut`)}`:n}
async function F(e,t,n){return(await c(`POST /v1/sessions/{session}/assist/translation`,{path:{session:e},body:{text:t,language:n},timeoutMs:w})).text}
var I=(e,t)=>e.trim()?`${e.trimEnd()}

${t}`:t
;function y(e,t){e.to.value=`all`,e.draft(`all`).value=I(e.draft(`all`).value,t),document.getElementById(`write`)?.focus()
}
var R=8
;function z({conversation:t}){let n=e(``)
,{customer:r,audience:i}=t.facts.value
,a=x(t.model).value.events.findLast(e=>e.type===`message`&&e.by===r&&e.audience===`all`&&!e.answer)
,o=n.value||(a?.type===`message`?a.text:``)
,S={path:{session:t.session},body:{query:o,limit:n.value?R:null}}
,{data:l,problem:f}=u(async()=>o?c(`POST /v1/sessions/{session}/assist/articles`,S):null,JSON.stringify(S),g(t.facts.value))
;return _(`section`,{class:`assist-articles`,"aria-label":C(`articles`),children:[_(`h2`,{children:C(`articles`)}),_(`input`,{type:`search`,class:`field`,"aria-label":C(`articles.search`),placeholder:C(`articles.search`),onChange:({currentTarget:e})=>n.value=e.value.trim(),onInput:({currentTarget:e})=>{e.value||(n.value=``)
}}),l.value?.articles.map(e=>_(B,{article:e,children:e.message&&i===`all`&&_(v,{small:!0,onClick:()=>y(t,e.message??``),children:C(`insert`)})},e.id)),l.value?.articles.length===0&&_(`p`,{class:`soft`,children:C(`articles.none`)}),f.value&&_(d,{text:h(f.value)})]})}
function B({article:e,children:n}){return _(`details`,{class:`assist-article`,children:[_(`summary`,{children:[_(`bdi`,{children:e.title}),` `,e.internal&&_(`span`,{class:`chip`,children:[_(t,{size:`small`}),C(`internal`)]})]}),_(L,{text:e.text,markdown:!0}),n]})}
function V({conversation:e,onSend:t}){let{suggestion:n,target:r,translatesIncoming:a}=O(e.model)
,o=e.draft(`all`).value
,S=r.value||g(e.facts.value)||i.value
,c=async(e,t)=>{n.value=e;
let r=()=>n.peek()===e
,i=await b(r,t).catch(e=>({error:h(e,M)}))
;r()&&(n.value={...e,...i})
}
,l=async()=>{let{text:t,sources:n}=await N(e.session)
;return{text:t??``,sources:n}}
,u=async()=>({text:await P(e.session)})
,d=async()=>({text:await F(e.session,o,S)})
,f=n.value
,p=f?.kind!==`translation`||f.original===o&&t
;return _(`div`,{class:`assist`,children:[f&&p&&_(H,{conversation:e,onSend:t,shown:f}),_(`div`,{class:`assist-bar`,children:[t&&_(v,{bare:!0,small:!0,onClick:()=>void c({kind:`draft`},l),children:C(`draft.go`)}),_(v,{bare:!0,small:!0,onClick:()=>void c({kind:`summary`},u),children:C(`summary.go`)}),_(`label`,{class:`row grow`,children:[_(`input`,{type:`checkbox`,checked:a.value,onChange:({currentTarget:e})=>a.value=e.checked}),C(`incoming`)]}),t&&_(`span`,{class:`row`,children:[_(v,{bare:!0,small:!0,disabled:!o.trim(),onClick:()=>void c({kind:`translation`,original:o},d),children:C(`translation.go`)}),_(s,{label:C(`translation.language`),chosen:S,onChoose:e=>{r.value=e,f?.kind===`translation`&&(n.value=null)
}})]})]})]})}
function H({conversation:e,onSend:t,shown:{kind:n,text:r,error:i,sources:o,original:S=``}}){let c=()=>O(e.model).suggestion.value=null
,l=r=>{if(c(),n===`draft`)return y(e,r);e.model.thread.post({op:`note`,text:n===`summary`?r:C(`translation.note`,{text:S.trim()})}),n!==`summary`&&(t?.(r),document.getElementById(`write`)?.focus())
}
;return _(`section`,{class:`assist-card`,"aria-label":C(n),children:[_(`div`,{class:`row`,children:[_(`b`,{children:C(n)}),_(`span`,{class:`grow soft small-text`,role:`status`,children:!i&&C(r===void 0?`waiting`:r?`check`:`${n}.empty`)}),r&&_(v,{small:!0,onClick:()=>l(r),children:C(`${n}.confirm`)}),_(v,{bare:!0,small:!0,icon:a,iconLabel:C(`discard`),onClick:c})]}),_(d,{text:i}),r&&_(L,{text:r,markdown:!0}),o?.map(e=>_(B,{article:e},e.id))]})}
function U({session:e,note:t,isAutomatic:n,isTemporary:r}){let{busy:i,error:a,run:o}=p(M)
,S=l({isShown:!0,text:``}).current
,c=async n=>{let r=await b(()=>S.isShown,()=>P(e))
,i=t.peek()===S.text?``:t.peek()
;r&&S.isShown&&(!i||n)&&(S.text=r,t.value=I(i,r))
}
;return f(()=>{n&&t.peek()===S.text&&o(()=>c(!1))
},[n]),f(()=>()=>{S.isShown=!1,r&&t.peek()===S.text&&(t.value=``)
},[]),_(`div`,{class:`row assist-summary`,children:[_(`span`,{class:`grow soft small-text`,role:`status`,children:i.value?C(`waiting`):a.value||S.text&&C(`check`)}),_(v,{bare:!0,small:!0,disabled:i.value,onClick:()=>void o(()=>c(!0)),children:C(`summary.go`)})]})}
function W({model:e,event:t}){let{translatesIncoming:n,incoming:r}=O(e)
,i=t.type===`message`&&t.audience===`all`?j(t):``
;return r.get(t.seq)?.source!==i&&r.delete(t.seq),!n.value||!/\p{L}/u.test(i)?null:_(G,{model:e,seq:t.seq,source:i},i)}
function G({model:e,seq:t,source:n}){let{incoming:r}=O(e)
,{busy:a,error:o,run:c}=p(M)
,u=l(!0)
,d=async()=>{let a=await b(()=>u.current,()=>F(e.session,n,i.peek()))
;a&&u.current&&r.set(t,{source:n,text:a})
}
;return f(()=>(r.has(t)||c(d),()=>{u.current=!1
}),[]),_(`p`,{class:`assist-translation`,children:[_(S,{size:`small`}),_(`span`,{class:`unseen`,children:[C(`translation`),`: `]}),_(`span`,{dir:`auto`,children:a.value?C(`waiting`):o.value||r.get(t)?.text}),o.value&&_(v,{bare:!0,small:!0,onClick:()=>void c(d),children:C(`retry`)})]})}
export{z as Articles,V as AssistBar,U as Summary,W as Translation};