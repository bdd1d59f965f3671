import{Ct as e,Jn as t,Qr as n,Zr as r,ft as i,gr as a,sr as o,ut as s,wn as c,wt as l}from"./shared.js";import{D as u,E as d}from"./channels.js";import"./talk.js";import{k as f}from"./work.js";function p(e){return e.code===`follow_up_resolved`?f(`followUp.gone`):e.code===`session_open`?f(`followUp.session_open`):i(e)}
function m({via:e,obstacle:t}){return f(e===`template`?`followUp.template`:t?`followUp.${t}`:e===`email`?`followUp.email`:`followUp.channel`)}
function h({desk:i,session:h,reach:g,title:_,problem:v,isReopening:y,onClose:b}){let x=v?p(v):``
,S=r(null)
;n(()=>{y&&S.current?.querySelector(`textarea, select, button`)?.focus()
},[]);
let{busy:C,error:w,run:T}=s(p)
,E=o(i.store,`session.${h}.draft.all`)
,D=r({body:``,key:``})
,O=()=>{E.value=``,i.lists.refresh()
}
,k=e=>{e.preventDefault();
let n=new FormData(e.currentTarget)
,r=n.has(`template`)?u(n):{text:E.value.trim()}
;D.current.body!==JSON.stringify(r)&&(D.current={body:JSON.stringify(r),key:a()});
let o={"Idempotency-Key":D.current.key}
;T(async()=>{let e=await t(y?`POST /v1/records/{session}/reopen`:`POST /v1/follow-ups/{session}/reply`,{path:{session:h},header:o,body:r})
;O(),i.showAssigned(e.session,h)
})
}
,A=async()=>{await t(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:h}}),O(),i.chosen.peek()===h&&b()
}
,j=!!g&&g.via!==`none`
;return c(`form`,{ref:S,class:`done follow-up`,onSubmit:k,children:[_&&c(`b`,{children:_}),c(`p`,{role:`status`,children:g?m(g):x}),g?.via===`template`&&c(d,{templates:g.templates}),j&&g.via!==`template`&&c(l,{label:f(`followUp.text`),lines:3,dir:`auto`,required:!0,value:E.value,onInput:({currentTarget:e})=>E.value=e.value}),w.value&&w.value!==x&&c(`p`,{class:`trouble`,role:`alert`,children:w.value}),c(`div`,{class:`row`,children:[j&&c(e,{type:`submit`,primary:!0,disabled:C.value,children:f(`followUp.send`)}),g&&!y&&c(e,{disabled:C.value,onClick:()=>void T(A),children:f(`followUp.dismiss`)}),c(`span`,{class:`grow`}),c(e,{onClick:b,children:f(`followUp.close`)})]})]})}
export{h as Reply};