import{Vr as e,_t as t,ut as n,vt as r,wn as i}from"./shared.js";import{i as a,n as o,r as s,t as c}from"./labels.js";import{s as l}from"./contacts.js";function u({contact:u,profile:d,other:f,onClose:p}){let m=e(!1)
,h=e(new Map)
,{busy:g,error:_,run:v}=n()
,[y,b]=m.value?[f,d]:[d,f]
,x=l(d.attributes,f.attributes??{}).map(({key:e,values:t})=>({key:e,values:t,kept:h.value.get(e)??t[+!!m.value]}))
,S=async()=>{let e=Object.fromEntries(x.map(({key:e,kept:t})=>[e,t]))
;await v(()=>u.merge(y.contact_id,b.contact_id,e))&&p()
}
;return i(t,{title:a(`merge.title`),action:a(`merge.go`),disabled:g.value,error:_.value,onSubmit:()=>void S(),onClose:p,children:[i(`p`,{class:`soft`,children:a(`merge.hint`)}),i(`fieldset`,{class:`options`,children:[i(`legend`,{children:a(`merge.survivor`)}),[d,f].map(e=>i(r,{name:`survivor`,value:e.contact_id,checked:e===y,detail:c(e),status:e===d&&a(`merge.current`),onSelect:()=>m.value=e===f,children:o(e)},e.contact_id))]}),x.map(({key:e,values:t,kept:n})=>i(`fieldset`,{class:`options`,children:[i(`legend`,{children:a(`merge.value`,{name:s(e)})}),t.map(t=>i(r,{name:`value.${e}`,value:t,checked:t===n,onSelect:()=>h.value=new Map(h.value).set(e,t),children:t},t))]},e))]})}
export{u as MergeDialog};