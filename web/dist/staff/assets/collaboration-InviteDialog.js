import{Fn as e,Ln as t,Sr as n,X as r,Zn as i,hn as a,it as o,ln as s,nr as c,rt as l,ut as u,vr as d}from"./shared.js";import{r as f}from"./talk.js";import{D as p,g as m,h,v as g}from"./work.js";var _=[`consult`,`conference`]
,v=50
;function y({one:y,onClose:b}){let x=n(``)
,S=n(``)
,C=n(`consult`)
,w=y.draft(`invite`)
,{busy:T,error:E,run:D}=r(h)
;g();
let O=y.facts.value
,k=f(m(a.value,O,e.value?.agent??``),x.value).slice(0,v)
,A=k.filter(({disabled:e})=>!e)
,j=A.find(({value:e})=>e===S.value)??(x.value.trim()?A[0]:void 0)
,M=async({target:e})=>{let n={id:i(),...e,mode:C.value,...w.value.trim()?{note:w.value.trim()}:{}}
;await D(()=>t(`POST /v1/sessions/{session}/consults`,{path:{session:y.session},body:n}))&&(w.value=``,b())
}
;return s(l,{title:p(`invite.long`),action:p(`invite.go`),disabled:!j||T.value,error:E.value,onSubmit:()=>j&&void M(j),onClose:b,children:[s(u,{label:p(`invite.find`),autocomplete:`off`,onInput:({currentTarget:e})=>x.value=e.value}),s(`fieldset`,{class:`options`,children:[s(`legend`,{class:`unseen`,children:p(`invite.whom`)}),s(`div`,{class:`scrolls`,children:[k.map(e=>s(o,{name:`invitee`,value:e.value,checked:e===j,disabled:e.disabled,detail:e.hint,status:e.status,onSelect:()=>S.value=e.value,children:e.label},e.value)),k.length===0&&s(`p`,{class:`soft`,children:c(`choose.none`)})]})]}),s(`fieldset`,{class:`options`,children:[s(`legend`,{children:p(`invite.mode`)}),_.map(e=>s(o,{name:`mode`,value:e,checked:C.value===e,detail:p(`invite.${e}Hint`,{name:d(y.name)}),onSelect:()=>C.value=e,children:p(`invite.${e}`)},e))]}),s(u,{label:p(`invite.note`),lines:2,value:w.value,onInput:({currentTarget:e})=>w.value=e.value})]})}
export{y as InviteDialog};