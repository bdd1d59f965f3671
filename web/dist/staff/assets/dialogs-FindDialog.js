import{Br as e,ft as c,it as s,pt as r,yn as o,yt as a}from"./shared.js";import{i,n,t}from"./labels.js";import{t as l}from"./contacts.js";function u({title:u,hint:d,action:f,except:p,onSelect:m,onClose:h}){let g=e(``)
,_=e(``)
,{busy:v,error:y,run:b}=s()
,x=l(g.value)
,S=x.contacts.filter(({contact_id:e})=>e!==p)
,C=S.find(({contact_id:e})=>e===_.value)
;return o(c,{title:u,action:f,disabled:!C||v.value,error:y.value||x.error,onSubmit:()=>C&&void b(()=>m(C)),onClose:h,children:[d&&o(`p`,{class:`soft`,children:d}),o(a,{label:i(`find.label`),autocomplete:`off`,onInput:({currentTarget:e})=>g.value=e.value}),o(`fieldset`,{class:`options`,hidden:S.length===0,children:[o(`legend`,{class:`unseen`,children:i(`find.results`)}),o(`div`,{class:`scrolls`,children:S.map(e=>o(r,{name:`contact`,value:e.contact_id,checked:e===C,detail:t(e),onSelect:()=>_.value=e.contact_id,children:n(e)},e.contact_id))})]}),o(`p`,{class:`soft`,role:`status`,children:x.isDone&&!x.error&&i(S.length?`find.count`:`find.none`,{count:S.length})})]})}
export{u as FindDialog};