import{Mr as e,_t as t,dt as n,gn as r,rt as i,ut as a}from"./shared.js";import{i as o,n as s,t as c}from"./labels.js";import{t as l}from"./contacts.js";function u({title:u,hint:d,action:f,except:p,onSelect:m,onClose:h}){let g=e(``)
,_=e(``)
,{busy:v,error:y,run:b}=i()
,x=l(g.value)
,S=x.contacts.filter(({contact_id:e})=>e!==p)
,C=S.find(({contact_id:e})=>e===_.value)
;return r(a,{title:u,action:f,disabled:!C||v.value,error:y.value||x.error,onSubmit:()=>C&&void b(()=>m(C)),onClose:h,children:[d&&r(`p`,{class:`soft`,children:d}),r(t,{label:o(`find.label`),autocomplete:`off`,onInput:({currentTarget:e})=>g.value=e.value}),r(`fieldset`,{class:`options`,hidden:S.length===0,children:[r(`legend`,{class:`unseen`,children:o(`find.results`)}),r(`div`,{class:`scrolls`,children:S.map(e=>r(n,{name:`contact`,value:e.contact_id,checked:e===C,detail:c(e),onSelect:()=>_.value=e.contact_id,children:s(e)},e.contact_id))})]}),r(`p`,{class:`soft`,role:`status`,children:x.isDone&&!x.error&&o(S.length?`find.count`:`find.none`,{count:S.length})})]})}
export{u as FindDialog};