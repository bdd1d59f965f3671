import{En as e,Mn as t,Tt as n,Zn as r,ft as i,oi as a,si as o}from"./shared.js";import{I as s,L as c,T as l,it as u,nt as d,q as f}from"./channels.js";import{c as p,i as m,o as h,r as g,t as _}from"./Recipients.js";import{q as v}from"./work.js";function y(e,t){return e.code===`follow_up_resolved`?v(`followUp.gone`):e.code===`session_open`?v(`followUp.session_open`):h(e,t)}
function b({via:e,obstacle:t}){return v(e===`template`?`followUp.template`:t?`followUp.${t}`:e===`email`?`followUp.email`:`followUp.channel`)}
function x({desk:h,one:x,reach:S,title:C,problem:w,isReopening:T,onClose:E}){let{session:D,model:O}=x
,k=x.written(`all`)
,A=w?y(w,k):``
,j=a(null)
;o(()=>{T&&j.current?.querySelector(S?.via===`channel`?`textarea`:`textarea, select, button`)?.focus()
},[]);
let{busy:M,error:N,run:P}=i(e=>y(e,k))
,{channel:F,data:I}=x.facts.value
,L=S?.via===`channel`&&t(F)?.kind===`email`?F:``
,R=l(O)
,z=p.value[L]?.whole&&(k.options.cc??d(I[`staff.email_cc`]).filter(u))
,B=e=>{e.preventDefault();
let t=new FormData(e.currentTarget)
,n=t.has(`template`)?c(t):{...z&&{cc:z}}
;P(async()=>{let e=T?`POST /v1/records/{session}/reopen`:`POST /v1/follow-ups/{session}/reply`
;h.showAssigned(await m(h,k,{route:e,session:D,channel:L,fields:n}),D)
})
}
,V=async()=>{await r(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:D}}),k.clear(),h.lists.refresh(),h.chosen.peek()===D&&E()
}
,H=!!S&&S.via!==`none`
;return e(`form`,{ref:j,class:`done follow-up`,onSubmit:B,children:[C&&e(`b`,{children:C}),e(`p`,{role:`status`,children:S?b(S):A}),S?.via===`template`&&e(s,{templates:S.templates}),H&&S.via!==`template`&&e(g,{draft:k,label:v(`followUp.text`),channel:L,session:D,customer:x.name,isBusy:M.value,children:z&&e(f,{model:O,channel:R??null,data:I,children:e(_,{draft:k,channel:L,cc:z,onCc:e=>k.change({cc:e}),data:I})})}),N.value&&N.value!==A&&e(`p`,{class:`trouble`,role:`alert`,children:N.value}),e(`div`,{class:`row`,children:[H&&e(n,{type:`submit`,primary:!0,disabled:M.value,children:v(`followUp.send`)}),S&&!T&&e(n,{disabled:M.value,onClick:()=>void P(V),children:v(`followUp.dismiss`)}),e(`span`,{class:`grow`}),e(n,{onClick:E,children:v(`followUp.close`)})]})]})}
export{x as Reply};