import{En as e,Jn as t,Tt as n,ft as r,ii as i,jn as a,ri as o}from"./shared.js";import{I as s,L as c,T as l,q as u}from"./channels.js";import{i as d,r as f,t as p}from"./Recipients.js";import{K as m,_ as h,x as g}from"./work.js";function _(e,t){return e.code===`follow_up_resolved`?m(`followUp.gone`):e.code===`session_open`?m(`followUp.session_open`):h(e,t)}
function v({via:e,obstacle:t}){return m(e===`template`?`followUp.template`:t?`followUp.${t}`:e===`email`?`followUp.email`:`followUp.channel`)}
function y({desk:h,one:y,reach:b,title:x,problem:S,isReopening:C,onClose:w}){let{session:T,model:E}=y
,D=y.written(`all`)
,O=S?_(S,D):``
,k=o(null)
;i(()=>{C&&k.current?.querySelector(b?.via===`channel`?`textarea`:`textarea, select, button`)?.focus()
},[]);
let{busy:A,error:j,run:M}=r(e=>_(e,D))
,{channel:N,data:P}=y.facts.value
,F=b?.via===`channel`&&a(N)?.kind===`email`?N:``
,I=l(E)
,L=g.value[F]?.whole
,R=e=>{e.preventDefault();
let t=new FormData(e.currentTarget)
,n=t.has(`template`)?c(t):{}
;M(async()=>{let e=C?`POST /v1/records/{session}/reopen`:`POST /v1/follow-ups/{session}/reply`
;h.showAssigned(await d(h,D,{route:e,session:T,channel:F,data:P,fields:n}),T)
})
}
,z=async()=>{await t(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:T}}),D.clear(),h.lists.refresh(),h.chosen.peek()===T&&w()
}
,B=!!b&&b.via!==`none`
;return e(`form`,{ref:k,class:`done follow-up`,onSubmit:R,children:[x&&e(`b`,{children:x}),e(`p`,{role:`status`,children:b?v(b):O}),b?.via===`template`&&e(s,{templates:b.templates}),B&&b.via!==`template`&&e(f,{draft:D,label:m(`followUp.text`),channel:F,session:T,customer:y.name,takesFocus:C,isBusy:A.value,children:L&&e(u,{model:E,channel:I??null,data:P,children:e(p,{draft:D,channel:F,data:P,isSending:A.value})})}),j.value&&j.value!==O&&e(`p`,{class:`trouble`,role:`alert`,children:j.value}),e(`div`,{class:`row`,children:[B&&e(n,{type:`submit`,primary:!0,disabled:A.value,children:m(`followUp.send`)}),b&&!C&&e(n,{disabled:A.value,onClick:()=>void M(z),children:m(`followUp.dismiss`)}),e(`span`,{class:`grow`}),e(n,{onClick:w,children:m(`followUp.close`)})]})]})}
export{y as Reply};