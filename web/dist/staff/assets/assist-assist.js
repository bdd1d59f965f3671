import{Ct as e,Fr as t,Gt as n,Ir as r,Jn as i,Jr as a,Jt as o,Lt as s,Nr as c,Or as l,Rr as u,Vr as d,Zr as f,dt as p,ft as m,gt as h,lt as g,qr as _,ti as v,ut as y,wn as b}from"./shared.js";import{l as x}from"./channels.js";import{E as S,b as C}from"./talk.js";var w=r({articles:`Articles`,"articles.search":`Search articles`,"articles.none":`No article matches.`,internal:`Internal`,insert:`Insert into reply`,waiting:`Waiting for the model…`,check:`Generated text. Please check it.`,failed:`The model gave no usable result.`,retry:`Try again`,discard:`Discard`,draft:`Draft`,"draft.go":`Draft a reply`,"draft.confirm":`Insert into reply`,"draft.empty":`The public articles do not answer this question.`,summary:`Summary`,"summary.go":`Summarize`,"summary.confirm":`Save as note`,"summary.empty":`The customer has not written yet.`,"summary.cut":`(This covers only the end of a long conversation.)`,incoming:`Translate incoming`,translation:`Translation`,"translation.go":`Translate to`,"translation.language":`Language of the reply`,"translation.confirm":`Send translation`,"translation.empty":`There is nothing to translate.`,"translation.note":`Before translation: {text}`},{de:()=>t(()=>import(`./assist-de.js`),[],import.meta.url)})
,T=31e4
,E=3
,D=()=>({suggestion:_(null),translatesIncoming:_(!1),target:_(``),incoming:new Map})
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
,P=e=>i(`POST /v1/sessions/{session}/assist/draft`,{path:{session:e},body:{},timeoutMs:T})
;async function F(e){let t={language:u.peek()}
,{text:n,cut:r}=await i(`POST /v1/sessions/{session}/assist/summary`,{path:{session:e},body:t,timeoutMs:T})
;return r?`${n}
${w(`summary.cut`)}`:n}
async function I(e,t,n){return(await i(`POST /v1/sessions/{session}/assist/translation`,{path:{session:e},body:{text:t,language:n},timeoutMs:T})).text}
var L=(e,t)=>e.trim()?`${e.trimEnd()}

${t}`:t
;function R(e,t){e.to.value=`all`,e.draft(`all`).value=L(e.draft(`all`).value,t),document.getElementById(`write`)?.focus()
}
var z=8
;function B({one:t}){let n=d(``)
,{customer:r,audience:a}=t.facts.value
,o=x(t.model).value.events.findLast(e=>e.type===`message`&&e.by===r&&e.audience===`all`&&!e.answer)
,s=n.value||(o?.type===`message`?o.text:``)
,c={path:{session:t.session},body:{query:s,limit:n.value?z:null}}
,{data:l,problem:u}=p(async()=>s?i(`POST /v1/sessions/{session}/assist/articles`,c):null,JSON.stringify(c))
;return b(`section`,{class:`assist-articles`,"aria-label":w(`articles`),children:[b(`h2`,{children:w(`articles`)}),b(`input`,{type:`search`,class:`field`,"aria-label":w(`articles.search`),placeholder:w(`articles.search`),onChange:({currentTarget:e})=>n.value=e.value.trim(),onInput:({currentTarget:e})=>{e.value||(n.value=``)
}}),l.value?.articles.map(n=>b(V,{article:n,children:n.message&&a===`all`&&b(e,{small:!0,onClick:()=>R(t,n.message??``),children:w(`insert`)})},n.id)),l.value?.articles.length===0&&b(`p`,{class:`soft`,children:w(`articles.none`)}),u.value&&b(h,{text:g(u.value)})]})}
function V({article:e,children:t}){return b(`details`,{class:`assist-article`,children:[b(`summary`,{children:[b(`bdi`,{children:e.title}),` `,e.internal&&b(`span`,{class:`chip`,children:[b(n,{size:`small`}),w(`internal`)]})]}),b(S,{text:e.text,markdown:!0}),t]})}
var H=`bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi`.split(` `)
;function U({one:t,onSend:n}){let{suggestion:r,target:i,translatesIncoming:a}=k(t.model)
,{data:o,contact:s}=t.facts.value
,c=t.draft(`all`).value
,l=i.value||o[`customer.language`]||s.language||u.value
,d=async(e,t)=>{r.value=e;
let n=()=>r.peek()===e
,i=await M(n,t).catch(e=>({error:g(e,N)}))
;n()&&(r.value={...e,...i})
}
,f=async()=>{let{text:e,sources:n}=await P(t.session)
;return{text:e??``,sources:n}}
,p=async()=>({text:await F(t.session)})
,m=async()=>({text:await I(t.session,c,l)})
,h=r.value
,_=h?.kind!==`translation`||h.original===c&&n
;return b(`div`,{class:`assist`,children:[h&&_&&b(G,{one:t,onSend:n,shown:h}),b(`div`,{class:`assist-bar`,children:[n&&b(e,{bare:!0,small:!0,onClick:()=>void d({kind:`draft`},f),children:w(`draft.go`)}),b(e,{bare:!0,small:!0,onClick:()=>void d({kind:`summary`},p),children:w(`summary.go`)}),b(`label`,{class:`row grow`,children:[b(`input`,{type:`checkbox`,checked:a.value,onChange:({currentTarget:e})=>a.value=e.checked}),w(`incoming`)]}),n&&b(`span`,{class:`row`,children:[b(e,{bare:!0,small:!0,disabled:!c.trim(),onClick:()=>void d({kind:`translation`,original:c},m),children:w(`translation.go`)}),b(W,{chosen:l,onChoose:e=>{i.value=e,h?.kind===`translation`&&(r.value=null)
}})]})]})]})}
function W({chosen:e,onChoose:t}){let n=a(()=>[...new Set([e,...c,...H])].map(e=>({code:e,name:l(e)})).sort((e,t)=>e.name.localeCompare(t.name)),[e])
;return b(`select`,{class:`field`,"aria-label":w(`translation.language`),value:e,onChange:({currentTarget:e})=>t(e.value),children:n.map(({code:e,name:t})=>b(`option`,{value:e,children:t},e))})}
function G({one:t,onSend:n,shown:{kind:r,text:i,error:a,sources:o,original:c=``}}){let l=()=>k(t.model).suggestion.value=null
,u=e=>{if(l(),r===`draft`)return R(t,e);t.model.thread.post({op:`note`,text:r===`summary`?e:w(`translation.note`,{text:c.trim()})}),r!==`summary`&&(t.draft(`all`).value=``,n?.(e),document.getElementById(`write`)?.focus())
}
;return b(`section`,{class:`assist-card`,"aria-label":w(r),children:[b(`div`,{class:`row`,children:[b(`b`,{children:w(r)}),b(`span`,{class:`grow soft small-text`,role:`status`,children:!a&&w(i===void 0?`waiting`:i?`check`:`${r}.empty`)}),i&&b(e,{small:!0,onClick:()=>u(i),children:w(`${r}.confirm`)}),b(e,{bare:!0,small:!0,icon:s,iconLabel:w(`discard`),onClick:l})]}),b(h,{text:a}),i&&b(S,{text:i,markdown:!0}),o?.map(e=>b(V,{article:e},e.id))]})}
function K({session:t,note:n,isAutomatic:r,isTemporary:i}){let{busy:a,error:o,run:s}=y(N)
,c=f({isShown:!0,text:``}).current
,l=async e=>{let r=await M(()=>c.isShown,()=>F(t))
,i=n.peek()===c.text?``:n.peek()
;r&&c.isShown&&(!i||e)&&(c.text=r,n.value=L(i,r))
}
;return v(()=>{r&&n.peek()===c.text&&s(()=>l(!1))
},[r]),v(()=>()=>{c.isShown=!1,i&&n.peek()===c.text&&(n.value=``)
},[]),b(`div`,{class:`row assist-summary`,children:[b(`span`,{class:`grow soft small-text`,role:`status`,children:a.value?w(`waiting`):o.value||c.text&&w(`check`)}),b(e,{bare:!0,small:!0,disabled:a.value,onClick:()=>void s(()=>l(!0)),children:w(`summary.go`)})]})}
function q({model:e,event:t}){let{translatesIncoming:n,incoming:r}=k(e)
,i=t.type===`message`&&t.audience===`all`?C(t):``
;return r.get(t.seq)?.source!==i&&r.delete(t.seq),!n.value||!/\p{L}/u.test(i)?null:b(J,{model:e,seq:t.seq,source:i},i)}
function J({model:t,seq:n,source:r}){let{incoming:i}=k(t)
,{busy:a,error:s,run:c}=y(N)
,l=f(!0)
,d=async()=>{let e=await M(()=>l.current,()=>I(t.session,r,u.peek()))
;e&&l.current&&i.set(n,{source:r,text:e})
}
;return v(()=>(i.has(n)||c(d),()=>{l.current=!1
}),[]),b(`p`,{class:`assist-translation`,children:[b(o,{size:`small`}),b(`span`,{class:`unseen`,children:[w(`translation`),`: `]}),b(`span`,{dir:`auto`,children:a.value?w(`waiting`):s.value||i.get(n)?.text}),s.value&&b(e,{bare:!0,small:!0,onClick:()=>void c(d),children:w(`retry`)})]})}
export{B as Articles,U as AssistBar,K as Summary,q as Translation};