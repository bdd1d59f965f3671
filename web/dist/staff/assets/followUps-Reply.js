import{Vn as e,Xr as p,Zr as n,it as f,vt as d,wn as a,yn as o}from"./shared.js";import{I,L,T,q as u}from"./channels.js";import{i,r,t}from"./Recipients.js";import{D,T as h,Z as g}from"./work.js";function _(e,p){return e.code===`follow_up_resolved`?g(`followUp.gone`):e.code===`session_open`?g(`followUp.session_open`):h(e,p)}
function v({via:e,obstacle:p}){return g(e===`template`?`followUp.template`:p?`followUp.${p}`:e===`email`?`followUp.email`:`followUp.channel`)}
function y({desk:h,conversation:y,reach:b,title:x,problem:S,isReopening:C,onClose:w}){let{session:l,model:E}=y
,m=y.fullDraft(`all`)
,O=S?_(S,m):``
,k=p(null)
;n(()=>{C&&k.current?.querySelector(b?.via===`channel`?`textarea`:`textarea, select, button`)?.focus()
},[]);
let{busy:A,error:j,run:M}=f(e=>_(e,m))
,{channel:N,data:P}=y.facts.value
,F=b?.via===`channel`&&a(N)?.kind===`email`?N:``
,s=T(E)
,c=D.value[F]?.whole
,R=e=>{e.preventDefault();
let p=new FormData(e.currentTarget)
,n=p.has(`template`)?L(p):{}
;M(async()=>{let e=C?`POST /v1/records/{session}/reopen`:`POST /v1/follow-ups/{session}/reply`
;h.showAssigned(await i(h,m,{route:e,session:l,channel:F,data:P,fields:n}),l)
})
}
,z=async()=>{await e(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:l}}),m.clear(),h.lists.refresh(),h.chosen.peek()===l&&w()
}
,B=!!b&&b.via!==`none`
;return o(`form`,{ref:k,class:`done follow-up`,onSubmit:R,children:[x&&o(`b`,{children:x}),o(`p`,{role:`status`,children:b?v(b):O}),b?.via===`template`&&o(I,{templates:b.templates}),B&&b.via!==`template`&&o(r,{draft:m,label:g(`followUp.text`),channel:F,session:l,customer:y.name,takesFocus:C,isBusy:A.value,children:c&&o(u,{channel:s??null,data:P,children:o(t,{draft:m,channel:F,data:P,isSending:A.value})})}),j.value&&j.value!==O&&o(`p`,{class:`trouble`,role:`alert`,children:j.value}),o(`div`,{class:`row`,children:[B&&o(d,{type:`submit`,primary:!0,disabled:A.value,children:g(`followUp.send`)}),b&&!C&&o(d,{disabled:A.value,onClick:()=>void M(z),children:g(`followUp.dismiss`)}),o(`span`,{class:`grow`}),o(d,{onClick:w,children:g(`followUp.close`)})]})]})}
export{y as Reply};