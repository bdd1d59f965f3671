import{Vr as e,_t as t,ut as n,vt as r,wn as i,wt as a}from"./shared.js";import{i as o,n as s,t as c}from"./labels.js";import{t as l}from"./contacts.js";function u({title:u,hint:d,action:f,except:p,onSelect:m,onClose:h}){let g=e(``)
,_=e(``)
,{busy:v,error:y,run:b}=n()
,x=l(g.value)
,S=x.contacts.filter(({contact_id:e})=>e!==p)
,C=S.find(({contact_id:e})=>e===_.value)
;return i(t,{title:u,action:f,disabled:!C||v.value,error:y.value||x.error,onSubmit:()=>C&&void b(()=>m(C)),onClose:h,children:[d&&i(`p`,{class:`soft`,children:d}),i(a,{label:o(`find.label`),autocomplete:`off`,onInput:({currentTarget:e})=>g.value=e.value}),i(`fieldset`,{class:`options`,hidden:S.length===0,children:[i(`legend`,{class:`unseen`,children:o(`find.results`)}),i(`div`,{class:`scrolls`,children:S.map(e=>i(r,{name:`contact`,value:e.contact_id,checked:e===C,detail:c(e),onSelect:()=>_.value=e.contact_id,children:s(e)},e.contact_id))})]}),i(`p`,{class:`soft`,role:`status`,children:x.isDone&&!x.error&&o(S.length?`find.count`:`find.none`,{count:S.length})})]})}
export{u as FindDialog};