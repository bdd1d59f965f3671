import{Et as e,Jn as t,Qr as n,Tn as r,Tt as i,Zr as a,ft as o,gr as s,mt as c,sr as l}from"./shared.js";import{T as u,w as d}from"./channels.js";import"./talk.js";import{D as f}from"./work.js";function p(e){return e.code===`follow_up_resolved`?f(`followUp.gone`):e.code===`session_open`?f(`followUp.session_open`):c(e)}
function m({via:e,obstacle:t}){return f(e===`template`?`followUp.template`:t?`followUp.${t}`:e===`email`?`followUp.email`:`followUp.channel`)}
function h({desk:c,session:h,reach:g,title:_,problem:v,isReopening:y,onClose:b}){let x=v?p(v):``
,S=a(null)
;n(()=>{y&&S.current?.querySelector(`textarea, select, button`)?.focus()
},[]);
let{busy:C,error:w,run:T}=o(p)
,E=l(c.store,`session.${h}.draft.all`)
,D=a({body:``,key:``})
,O=()=>{E.value=``,c.lists.refresh()
}
,k=e=>{e.preventDefault();
let n=new FormData(e.currentTarget)
,r=n.has(`template`)?u(n):{text:E.value.trim()}
;D.current.body!==JSON.stringify(r)&&(D.current={body:JSON.stringify(r),key:s()});
let i={"Idempotency-Key":D.current.key}
;T(async()=>{let e=await t(y?`POST /v1/records/{session}/reopen`:`POST /v1/follow-ups/{session}/reply`,{path:{session:h},header:i,body:r})
;O(),c.showAssigned(e.session,h)
})
}
,A=async()=>{await t(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:h}}),O(),c.chosen.peek()===h&&b()
}
,j=!!g&&g.via!==`none`
;return r(`form`,{ref:S,class:`done follow-up`,onSubmit:k,children:[_&&r(`b`,{children:_}),r(`p`,{role:`status`,children:g?m(g):x}),g?.via===`template`&&r(d,{templates:g.templates}),j&&g.via!==`template`&&r(e,{label:f(`followUp.text`),lines:3,dir:`auto`,required:!0,value:E.value,onInput:({currentTarget:e})=>E.value=e.value}),w.value&&w.value!==x&&r(`p`,{class:`trouble`,role:`alert`,children:w.value}),r(`div`,{class:`row`,children:[j&&r(i,{type:`submit`,primary:!0,disabled:C.value,children:f(`followUp.send`)}),g&&!y&&r(i,{disabled:C.value,onClick:()=>void T(A),children:f(`followUp.dismiss`)}),r(`span`,{class:`grow`}),r(i,{onClick:b,children:f(`followUp.close`)})]})]})}
export{h as Reply};