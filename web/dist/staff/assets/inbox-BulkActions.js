import{A as e,C as t,Cn as n,D as r,En as i,Et as a,Ft as o,Hn as s,Nn as c,T as l,Tt as u,Un as d,Yr as f,_ as p,ai as m,b as h,ci as g,kn as _,oi as v,qn as y,ui as b,yt as x,zt as S}from"./shared.js";import{B as C,L as w,P as T,V as E,a as D,c as O,i as k,l as A,o as j,q as M,r as N,s as P,u as F}from"./work.js";var I=[1,4,24]
,L=36e5
;function R({desk:e}){let{bulk:n}=e
,{value:r}=e.lists.listed
,a=r.filter(({session:e})=>n.selected.value.includes(e))
;v(()=>{a.length<n.selected.peek().length&&(n.selected.value=a.map(({session:e})=>e))
},[r]);
let o=r.map(({session:e})=>e).filter(n=>C.value===`mine`&&!T(t.value)||!e.isActive(n))
,[s,c]=g(null)
,l=async t=>{c(null),await n.run(s?.entries??a,C.peek()===`all`?P(t):t),e.lists.refresh()
}
;return i(b,{children:[a.length>0&&i(`div`,{class:`list-tools`,children:[i(`div`,{class:`row`,children:[i(`b`,{class:`grow`,children:E(`selected`,{count:a.length})}),i(u,{bare:!0,small:!0,onClick:()=>n.select(o,!0),children:E(`select.all`)}),i(u,{bare:!0,small:!0,icon:S,iconLabel:E(`select.none`),onClick:()=>n.clear()})]}),i(z,{entries:a,isBusy:n.isRunning,onRun:l,onOpen:e=>c({Dialog:e,entries:a})})]}),s&&i(s.Dialog,{entries:s.entries,onRun:l,onClose:()=>c(null)}),i(U,{bulk:n,onChange:()=>e.lists.refresh()})]})}
function z({entries:e,isBusy:t,onRun:n,onOpen:r}){let a=!t&&e.some(({status:e})=>e!==`closed`)
,o=!t&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return i(`div`,{class:`row`,role:`group`,"aria-label":E(`actions`),children:[i(u,{small:!0,disabled:!o,onClick:()=>n(A),children:E(`take`)}),i(u,{small:!0,disabled:!o,onClick:()=>r(B),children:E(`assign`)}),_().length>0&&i(u,{small:!0,disabled:!o,onClick:()=>r(V),children:E(`tag`)}),i(u,{small:!0,disabled:!a,onClick:()=>r(H),children:E(`close`)}),e.every(({inbox:e})=>e)&&i(u,{small:!0,disabled:!a,onClick:()=>n(j),children:E(`spam`)})]})}
function B({entries:e,onRun:t,onClose:n}){let o=f(``)
,s=h(o.value)
,u=w(c.value)
,d=r(u,o.value)
,m=c.value?.agents.find(e=>d&&`agent`in d.target&&e.agent===d.target.agent)
,g=e.filter(({inbox:e})=>!e)
,_=g.filter(({status:e})=>e!==`parked`).length
,v=f(0)
,y=m&&_>0?v.value:0
,b=m?p(m):``
;return i(x,{title:E(`assign.title`,{count:e.length}),action:E(`assign`),disabled:!d,onSubmit:()=>d&&t(k(d,y*L)),onClose:n,children:[i(l,{name:`target`,label:M(`transfer.to`),empty:s,choices:u,text:o.value,onText:e=>o.value=e}),m&&_>0&&i(a,{label:E(`assign.how`),value:String(y),choices:[0,...I].map(e=>({value:String(e),label:E(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>v.value=Number(e.value)}),y>0&&i(`p`,{class:`soft`,children:E(`assign.kept`)}),m&&_<g.length&&i(`p`,{class:`soft`,children:E(`assign.hint`)}),i(`p`,{class:`availability`,role:`status`,children:b||g.length>0&&(!m||_>0&&y===0)&&d?.warning})]})}
function V({entries:e,onRun:t,onClose:n}){return i(x,{title:E(`tag.title`,{count:e.length}),action:M(`tags.add`),onSubmit:e=>t(N(String(e.get(`tag`)))),onClose:n,children:i(a,{name:`tag`,label:E(`tag.name`),choices:_().map(e=>({value:e,label:y(e)}))})})}
function H({entries:e,onRun:t,onClose:n}){let r=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>d(e)?.dispositions??[])
,o=[...new Set(r.flat())].filter(e=>r.every(t=>t.length===0||t.includes(e)))
;return i(x,{title:E(`close.title`,{count:e.length}),action:E(`close`),onSubmit:e=>t(D(String(e.get(`disposition`)??``))),onClose:n,children:[i(`p`,{children:E(`close.hint`)}),o.length>0&&i(a,{name:`disposition`,label:M(`finish.result`),emptyLabel:E(`close.none`),choices:o.map(e=>({value:e,label:s(e)}))})]})}
function U({bulk:t,onChange:r}){let a=m(null)
,[s,c]=[t.total.value,t.results.value]
,[l,d]=[c.filter(({isDone:e})=>e),c.filter(({isDone:e})=>!e)]
,f=c.find(e=>e.remedy)?.remedy
;return v(()=>{document.activeElement?.matches(`body, .list-tools button`)&&a.current?.focus()
},[c]),s===0?null:i(`section`,{ref:a,class:`bulk-results`,"aria-label":E(`results`),tabIndex:-1,children:[i(`div`,{class:`row`,children:[i(`b`,{class:`grow`,role:`status`,children:t.isRunning?E(`results.running`,{number:c.length+1,total:s}):E(`results.done`,{done:l.length,total:s})}),f&&i(u,{small:!0,disabled:t.isRunning,onClick:()=>{let e=c.filter(e=>e.remedy===f).map(({entry:e})=>e)
;t.run(e,f===`undo`?F:O).then(r)
},children:E(f)}),i(u,{bare:!0,small:!0,icon:S,iconLabel:E(`results.hide`),disabled:t.isRunning,onClick:()=>t.total.value=0})]}),i(`ul`,{children:[...d,...l].map(({entry:{session:t,nick:r},isDone:a,text:s})=>i(`li`,{class:a?``:`failed`,children:[i(a?o:n,{}),i(`span`,{children:[i(`bdi`,{children:e(r,t)}),`: `,s]})]},t))})]})}
export{R as BulkBar};