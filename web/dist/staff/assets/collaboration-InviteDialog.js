import{Lr as e,T as t,Vr as n,_t as r,er as i,gr as a,jn as o,nr as s,ut as c,vt as l,wn as u,wt as d,y as f}from"./shared.js";import{k as p,v as m,y as h}from"./work.js";var g=[`consult`,`conference`]
,_=50
;function v({one:v,onClose:y}){let b=n(``)
,x=n(``)
,S=n(`consult`)
,C=v.draft(`invite`)
,{busy:w,error:T,run:E}=c(m)
,D=v.facts.value
,O=f(b.value,!0,D.unit)
,k=t(h(o.value,D,i.value?.agent??``),b.value).slice(0,_)
,A=k.filter(({disabled:e})=>!e)
,j=A.find(({value:e})=>e===x.value)??(b.value.trim()?A[0]:void 0)
,M=async({target:e})=>{let t={id:a(),...e,mode:S.value,...C.value.trim()?{note:C.value.trim()}:{}}
;await E(()=>s(`POST /v1/sessions/{session}/consults`,{path:{session:v.session},body:t}))&&(C.value=``,y())
}
;return u(r,{title:p(`invite.long`),action:p(`invite.go`),disabled:!j||w.value,error:T.value,onSubmit:()=>j&&void M(j),onClose:y,children:[u(d,{label:p(`invite.find`),autocomplete:`off`,onInput:({currentTarget:e})=>b.value=e.value}),u(`fieldset`,{class:`options`,children:[u(`legend`,{class:`unseen`,children:p(`invite.whom`)}),u(`div`,{class:`scrolls`,children:[k.map(e=>u(l,{name:`invitee`,value:e.value,checked:e===j,disabled:e.disabled,detail:e.hint,status:e.status,onSelect:()=>x.value=e.value,children:e.label},e.value)),k.length===0&&u(`p`,{class:`soft`,children:O})]})]}),u(`fieldset`,{class:`options`,children:[u(`legend`,{children:p(`invite.mode`)}),g.map(t=>u(l,{name:`mode`,value:t,checked:S.value===t,detail:p(`invite.${t}Hint`,{name:e(v.name)}),onSelect:()=>S.value=t,children:p(`invite.${t}`)},t))]}),u(d,{label:p(`invite.note`),lines:2,value:C.value,onInput:({currentTarget:e})=>C.value=e.value})]})}
export{v as InviteDialog};