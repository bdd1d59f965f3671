import{Cn as e,D as t,Gn as n,Mr as r,Or as i,_t as a,dt as o,gn as s,qn as c,rt as l,sr as u,ut as d,x as f}from"./shared.js";import{E as p,g as m,h}from"./work.js";var g=[`consult`,`conference`]
,_=50
;function v({one:v,onClose:y}){let b=r(``)
,x=r(``)
,S=r(`consult`)
,C=v.draft(`invite`)
,{busy:w,error:T,run:E}=l(h)
,D=v.facts.value
,O=f(b.value,!0,D.unit)
,k=t(m(e.value,D,n.value?.agent??``),b.value).slice(0,_)
,A=k.filter(({disabled:e})=>!e)
,j=A.find(({value:e})=>e===x.value)??(b.value.trim()?A[0]:void 0)
,M=async({target:e})=>{let t={id:u(),...e,mode:S.value,...C.value.trim()?{note:C.value.trim()}:{}}
;await E(()=>c(`POST /v1/sessions/{session}/consults`,{path:{session:v.session},body:t}))&&(C.value=``,y())
}
;return s(d,{title:p(`invite.long`),action:p(`invite.go`),disabled:!j||w.value,error:T.value,onSubmit:()=>j&&void M(j),onClose:y,children:[s(a,{label:p(`invite.find`),autocomplete:`off`,onInput:({currentTarget:e})=>b.value=e.value}),s(`fieldset`,{class:`options`,children:[s(`legend`,{class:`unseen`,children:p(`invite.whom`)}),s(`div`,{class:`scrolls`,children:[k.map(e=>s(o,{name:`invitee`,value:e.value,checked:e===j,disabled:e.disabled,detail:e.hint,status:e.status,onSelect:()=>x.value=e.value,children:e.label},e.value)),k.length===0&&s(`p`,{class:`soft`,children:O})]})]}),s(`fieldset`,{class:`options`,children:[s(`legend`,{children:p(`invite.mode`)}),g.map(e=>s(o,{name:`mode`,value:e,checked:S.value===e,detail:p(`invite.${e}Hint`,{name:i(v.name)}),onSelect:()=>S.value=e,children:p(`invite.${e}`)},e))]}),s(a,{label:p(`invite.note`),lines:2,value:C.value,onInput:({currentTarget:e})=>C.value=e.value})]})}
export{v as InviteDialog};