import{Br as e,En as t,Ir as n,Jn as r,Xn as i,_,ft as o,hr as s,it as c,pt as l,w,yn as d,yt as f}from"./shared.js";import{R as p,Z as m,z as h}from"./work.js";var g=[`consult`,`conference`]
,a=50
;function v({conversation:v,onClose:y}){let b=e(``)
,x=e(``)
,S=e(`consult`)
,C=v.draft(`invite`)
,{busy:u,error:T,run:E}=c(p)
,D=v.facts.value
,O=_(b.value,!0,D.unit)
,k=w(h(t.value,D,r.value?.agent??``),b.value).slice(0,a)
,A=k.filter(({disabled:e})=>!e)
,j=A.find(({value:e})=>e===x.value)??(b.value.trim()?A[0]:void 0)
,M=async({target:e})=>{let t={id:s(),...e,mode:S.value,...C.value.trim()?{note:C.value.trim()}:{}}
;await E(()=>i(`POST /v1/sessions/{session}/consults`,{path:{session:v.session},body:t}))&&(C.value=``,y())
}
;return d(o,{title:m(`invite.long`),action:m(`invite.go`),disabled:!j||u.value,error:T.value,onSubmit:()=>j&&void M(j),onClose:y,children:[d(f,{label:m(`invite.find`),autocomplete:`off`,onInput:({currentTarget:e})=>b.value=e.value}),d(`fieldset`,{class:`options`,children:[d(`legend`,{class:`unseen`,children:m(`invite.whom`)}),d(`div`,{class:`scrolls`,children:[k.map(e=>d(l,{name:`invitee`,value:e.value,checked:e===j,disabled:e.disabled,detail:e.hint,status:e.status,onSelect:()=>x.value=e.value,children:e.label},e.value)),k.length===0&&d(`p`,{class:`soft`,children:O})]})]}),d(`fieldset`,{class:`options`,children:[d(`legend`,{children:m(`invite.mode`)}),g.map(e=>d(l,{name:`mode`,value:e,checked:S.value===e,detail:m(`invite.${e}Hint`,{name:n(v.name)}),onSelect:()=>S.value=e,children:m(`invite.${e}`)},e))]}),d(f,{label:m(`invite.note`),lines:2,value:C.value,onInput:({currentTarget:e})=>C.value=e.value})]})}
export{v as InviteDialog};