import{C as e,Cn as t,D as n,En as r,Et as i,Ft as a,Hn as o,N as s,Nn as c,T as l,Tt as u,Un as d,Yr as f,_ as p,ai as m,b as h,ci as g,kn as _,oi as v,qn as y,ui as b,yt as x,zt as S}from"./shared.js";import{B as C,L as w,P as T,V as E,a as D,c as O,i as k,l as A,o as j,q as M,r as N,s as P,u as F}from"./work.js";var I=[1,4,24]
,L=36e5
;function R({desk:t}){let{bulk:n}=t
,{value:i}=t.lists.listed
,a=i.filter(({session:e})=>n.selected.value.includes(e))
;v(()=>{a.length<n.selected.peek().length&&(n.selected.value=a.map(({session:e})=>e))
},[i]);
let o=i.map(({session:e})=>e).filter(n=>C.value===`mine`&&!T(e.value)||!t.isActive(n))
,[s,c]=g(null)
,l=async e=>{c(null),await n.run(s?.entries??a,C.peek()===`all`?P(e):e),t.lists.refresh()
}
;return r(b,{children:[a.length>0&&r(`div`,{class:`list-tools`,children:[r(`div`,{class:`row`,children:[r(`b`,{class:`grow`,children:E(`selected`,{count:a.length})}),r(u,{bare:!0,small:!0,onClick:()=>n.select(o,!0),children:E(`select.all`)}),r(u,{bare:!0,small:!0,icon:S,iconLabel:E(`select.none`),onClick:()=>n.clear()})]}),r(z,{entries:a,isBusy:n.isRunning,onRun:l,onOpen:e=>c({Dialog:e,entries:a})})]}),s&&r(s.Dialog,{entries:s.entries,onRun:l,onClose:()=>c(null)}),r(U,{bulk:n,onChange:()=>t.lists.refresh()})]})}
function z({entries:e,isBusy:t,onRun:n,onOpen:i}){let a=!t&&e.some(({status:e})=>e!==`closed`)
,o=!t&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return r(`div`,{class:`row`,role:`group`,"aria-label":E(`actions`),children:[r(u,{small:!0,disabled:!o,onClick:()=>n(A),children:E(`take`)}),r(u,{small:!0,disabled:!o,onClick:()=>i(B),children:E(`assign`)}),_().length>0&&r(u,{small:!0,disabled:!o,onClick:()=>i(V),children:E(`tag`)}),r(u,{small:!0,disabled:!a,onClick:()=>i(H),children:E(`close`)}),e.every(({inbox:e})=>e)&&r(u,{small:!0,disabled:!a,onClick:()=>n(j),children:E(`spam`)})]})}
function B({entries:e,onRun:t,onClose:a}){let o=f(``)
,s=h(o.value)
,u=w(c.value)
,d=n(u,o.value)
,m=c.value?.agents.find(e=>d&&`agent`in d.target&&e.agent===d.target.agent)
,g=e.filter(({inbox:e})=>!e)
,_=g.filter(({status:e})=>e!==`parked`).length
,v=f(0)
,y=m&&_>0?v.value:0
,b=m?p(m):``
;return r(x,{title:E(`assign.title`,{count:e.length}),action:E(`assign`),disabled:!d,onSubmit:()=>d&&t(k(d,y*L)),onClose:a,children:[r(l,{name:`target`,label:M(`transfer.to`),empty:s,choices:u,text:o.value,onText:e=>o.value=e}),m&&_>0&&r(i,{label:E(`assign.how`),value:String(y),choices:[0,...I].map(e=>({value:String(e),label:E(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>v.value=Number(e.value)}),y>0&&r(`p`,{class:`soft`,children:E(`assign.kept`)}),m&&_<g.length&&r(`p`,{class:`soft`,children:E(`assign.hint`)}),r(`p`,{class:`availability`,role:`status`,children:b||g.length>0&&(!m||_>0&&y===0)&&d?.warning})]})}
function V({entries:e,onRun:t,onClose:n}){return r(x,{title:E(`tag.title`,{count:e.length}),action:M(`tags.add`),onSubmit:e=>t(N(String(e.get(`tag`)))),onClose:n,children:r(i,{name:`tag`,label:E(`tag.name`),choices:_().map(e=>({value:e,label:y(e)}))})})}
function H({entries:e,onRun:t,onClose:n}){let a=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>d(e)?.dispositions??[])
,s=[...new Set(a.flat())].filter(e=>a.every(t=>t.length===0||t.includes(e)))
;return r(x,{title:E(`close.title`,{count:e.length}),action:E(`close`),onSubmit:e=>t(D(String(e.get(`disposition`)??``))),onClose:n,children:[r(`p`,{children:E(`close.hint`)}),s.length>0&&r(i,{name:`disposition`,label:M(`finish.result`),emptyLabel:E(`close.none`),choices:s.map(e=>({value:e,label:o(e)}))})]})}
function U({bulk:e,onChange:n}){let i=m(null)
,[o,c]=[e.total.value,e.results.value]
,[l,d]=[c.filter(({isDone:e})=>e),c.filter(({isDone:e})=>!e)]
,f=c.find(e=>e.remedy)?.remedy
;return v(()=>{document.activeElement?.matches(`body, .list-tools button`)&&i.current?.focus()
},[c]),o===0?null:r(`section`,{ref:i,class:`bulk-results`,"aria-label":E(`results`),tabIndex:-1,children:[r(`div`,{class:`row`,children:[r(`b`,{class:`grow`,role:`status`,children:e.isRunning?E(`results.running`,{number:c.length+1,total:o}):E(`results.done`,{done:l.length,total:o})}),f&&r(u,{small:!0,disabled:e.isRunning,onClick:()=>{let t=c.filter(e=>e.remedy===f).map(({entry:e})=>e)
;e.run(t,f===`undo`?F:O).then(n)
},children:E(f)}),r(u,{bare:!0,small:!0,icon:S,iconLabel:E(`results.hide`),disabled:e.isRunning,onClick:()=>e.total.value=0})]}),r(`ul`,{children:[...d,...l].map(({entry:{session:e,nick:n},isDone:i,text:o})=>r(`li`,{class:i?``:`failed`,children:[r(i?a:t,{}),r(`span`,{children:[r(`bdi`,{children:s(n,e)}),`: `,o]})]},e))})]})}
export{R as BulkBar};