import{Mr as e,dt as t,gn as n,rt as r,ut as i}from"./shared.js";import{i as a,n as o,r as s,t as c}from"./labels.js";import{s as l}from"./contacts.js";function u({contact:u,profile:d,other:f,onClose:p}){let m=e(!1)
,h=e(new Map)
,{busy:g,error:_,run:v}=r()
,[y,b]=m.value?[f,d]:[d,f]
,x=l(d.attributes,f.attributes??{}).map(({key:e,values:t})=>({key:e,values:t,kept:h.value.get(e)??t[+!!m.value]}))
,S=async()=>{let e=Object.fromEntries(x.map(({key:e,kept:t})=>[e,t]))
;await v(()=>u.merge(y.contact_id,b.contact_id,e))&&p()
}
;return n(i,{title:a(`merge.title`),action:a(`merge.go`),disabled:g.value,error:_.value,onSubmit:()=>void S(),onClose:p,children:[n(`p`,{class:`soft`,children:a(`merge.hint`)}),n(`fieldset`,{class:`options`,children:[n(`legend`,{children:a(`merge.survivor`)}),[d,f].map(e=>n(t,{name:`survivor`,value:e.contact_id,checked:e===y,detail:c(e),status:e===d&&a(`merge.current`),onSelect:()=>m.value=e===f,children:o(e)},e.contact_id))]}),x.map(({key:e,values:r,kept:i})=>n(`fieldset`,{class:`options`,children:[n(`legend`,{children:a(`merge.value`,{name:s(e)})}),r.map(r=>n(t,{name:`value.${e}`,value:r,checked:r===i,onSelect:()=>h.value=new Map(h.value).set(e,r),children:r},r))]},e))]})}
export{u as MergeDialog};