import{En as e,Jn as p,Tt as n,ft as f,ii as d,jn as a,ri as o}from"./shared.js";import{I,L,T,q as u}from"./channels.js";import{i,r,t}from"./Recipients.js";import{K as m,T as h,k}from"./work.js";function _(e,p){return e.code===`follow_up_resolved`?m(`followUp.gone`):e.code===`session_open`?m(`followUp.session_open`):h(e,p)}
function v({via:e,obstacle:p}){return m(e===`template`?`followUp.template`:p?`followUp.${p}`:e===`email`?`followUp.email`:`followUp.channel`)}
function y({desk:h,one:y,reach:b,title:x,problem:S,isReopening:C,onClose:w}){let{session:l,model:E}=y
,D=y.written(`all`)
,O=S?_(S,D):``
,g=o(null)
;d(()=>{C&&g.current?.querySelector(b?.via===`channel`?`textarea`:`textarea, select, button`)?.focus()
},[]);
let{busy:A,error:j,run:M}=f(e=>_(e,D))
,{channel:N,data:P}=y.facts.value
,F=b?.via===`channel`&&a(N)?.kind===`email`?N:``
,s=T(E)
,c=k.value[F]?.whole
,R=e=>{e.preventDefault();
let p=new FormData(e.currentTarget)
,n=p.has(`template`)?L(p):{}
;M(async()=>{let e=C?`POST /v1/records/{session}/reopen`:`POST /v1/follow-ups/{session}/reply`
;h.showAssigned(await i(h,D,{route:e,session:l,channel:F,data:P,fields:n}),l)
})
}
,z=async()=>{await p(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:l}}),D.clear(),h.lists.refresh(),h.chosen.peek()===l&&w()
}
,B=!!b&&b.via!==`none`
;return e(`form`,{ref:g,class:`done follow-up`,onSubmit:R,children:[x&&e(`b`,{children:x}),e(`p`,{role:`status`,children:b?v(b):O}),b?.via===`template`&&e(I,{templates:b.templates}),B&&b.via!==`template`&&e(r,{draft:D,label:m(`followUp.text`),channel:F,session:l,customer:y.name,takesFocus:C,isBusy:A.value,children:c&&e(u,{model:E,channel:s??null,data:P,children:e(t,{draft:D,channel:F,data:P,isSending:A.value})})}),j.value&&j.value!==O&&e(`p`,{class:`trouble`,role:`alert`,children:j.value}),e(`div`,{class:`row`,children:[B&&e(n,{type:`submit`,primary:!0,disabled:A.value,children:m(`followUp.send`)}),b&&!C&&e(n,{disabled:A.value,onClick:()=>void M(z),children:m(`followUp.dismiss`)}),e(`span`,{class:`grow`}),e(n,{onClick:w,children:m(`followUp.close`)})]})]})}
export{y as Reply};