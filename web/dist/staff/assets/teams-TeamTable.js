import{Dr as e,ti as o,yn as n}from"./shared.js";import{i}from"./catalog.js";import{G as c,S as u,d,f,l,r}from"./words.js";import{a,t}from"./Link.js";import{t as s}from"./stored.js";import{n as p,r as m,t as h}from"./languages2.js";var g=[`hours`,`reply_target`,`first_reply`,`next_reply`,`assign_up_to`]
;function _({section:e,name:o,values:i}){let d=u(e)
;return g.map(u=>{if(!d[`x-order`]?.includes(u))return n(`td`,{},u);let a=i[u]?f(c(d,[u]),i[u]):void 0
,s=a??function(e,o){return m(o===`assign_up_to`?`manual`:e===`queue`?`inherited`:o===`hours`?`always`:o===`reply_target`?`default`:`none`)}(e,u)
,p=m(`cell`,{label:l(e,[u]),name:r({section:e,name:o,values:i}),value:s})
;return n(`td`,{children:n(t,{to:{section:e,name:o,field:u},class:a?void 0:`unset`,"aria-label":p,children:s})},u)})}
function v({section:e,entries:o}){return o.length===0?null:n(`tbody`,{children:[n(`tr`,{children:n(`th`,{scope:`rowgroup`,colSpan:g.length+2,children:d(e)})}),o.map(({name:o,title:i,values:c})=>n(`tr`,{children:[n(`th`,{scope:`row`,dir:`auto`,children:i}),n(`td`,{}),n(_,{section:e,name:o,values:c})]},o))]})}
function y({rows:c,renderName:u}){let d=a()
,{rules:f}=s()
,r=i(`service`,`channel`,`tag`)
,t=e=>r?.(e).filter(({values:e})=>`reply_target`in e)??[]
;return n(o,{children:[n(`div`,{class:`admin-teams`,role:`region`,"aria-label":m(`table`),children:n(`table`,{class:`admin-table`,children:[n(`thead`,{children:n(`tr`,{children:[`name`,`languages`,...g].map(e=>n(`th`,{children:l(`queue`,[e])},e))})}),n(`tbody`,{children:c.map(o=>{let i={section:`queue`,name:o.name}
;return n(`tr`,{children:[n(`th`,{scope:`row`,children:u(o)}),n(`td`,{children:p(h(f,o.name)).map(e).join(`, `)}),n(_,{...i,values:d.find(i)?.values??o.values??{}})]},o.name)})}),n(v,{section:`service`,entries:r?.(`service`)??[]}),n(v,{section:`channel`,entries:t(`channel`)}),n(v,{section:`tag`,entries:t(`tag`)})]})}),n(`p`,{class:`soft`,children:m(`precedence`)})]})}
export{y as default};