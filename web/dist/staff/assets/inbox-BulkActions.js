import{A as e,An as t,C as n,Cn as r,D as i,En as a,Et as o,Ft as s,Jn as c,Pn as l,T as u,Tt as d,Un as f,Wn as p,Xr as m,_ as h,b as g,di as _,li as v,oi as y,si as b,yt as x,zt as S}from"./shared.js";import{B as C,L as w,P as T,V as E,a as D,c as O,i as k,l as A,o as j,q as M,r as N,s as P,u as F}from"./work.js";var I=[1,4,24]
,L=36e5
;function R({desk:e}){let{bulk:t}=e
,{value:r}=e.lists.listed
,i=r.filter(({session:e})=>t.selected.value.includes(e))
;b(()=>{i.length<t.selected.peek().length&&(t.selected.value=i.map(({session:e})=>e))
},[r]);
let o=r.map(({session:e})=>e).filter(t=>C.value===`mine`&&!T(n.value)||!e.isActive(t))
,[s,c]=v(null)
,l=async n=>{c(null),await t.run(s?.entries??i,C.peek()===`all`?P(n):n),e.lists.refresh()
}
;return a(_,{children:[i.length>0&&a(`div`,{class:`list-tools`,children:[a(`div`,{class:`row`,children:[a(`b`,{class:`grow`,children:E(`selected`,{count:i.length})}),a(d,{bare:!0,small:!0,onClick:()=>t.select(o,!0),children:E(`select.all`)}),a(d,{bare:!0,small:!0,icon:S,iconLabel:E(`select.none`),onClick:()=>t.clear()})]}),a(z,{entries:i,isBusy:t.isRunning,onRun:l,onOpen:e=>c({Dialog:e,entries:i})})]}),s&&a(s.Dialog,{entries:s.entries,onRun:l,onClose:()=>c(null)}),a(U,{bulk:t,onChange:()=>e.lists.refresh()})]})}
function z({entries:e,isBusy:n,onRun:r,onOpen:i}){let o=!n&&e.some(({status:e})=>e!==`closed`)
,s=!n&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return a(`div`,{class:`row`,role:`group`,"aria-label":E(`actions`),children:[a(d,{small:!0,disabled:!s,onClick:()=>r(A),children:E(`take`)}),a(d,{small:!0,disabled:!s,onClick:()=>i(B),children:E(`assign`)}),t().length>0&&a(d,{small:!0,disabled:!s,onClick:()=>i(V),children:E(`tag`)}),a(d,{small:!0,disabled:!o,onClick:()=>i(H),children:E(`close`)}),e.every(({inbox:e})=>e)&&a(d,{small:!0,disabled:!o,onClick:()=>r(j),children:E(`spam`)})]})}
function B({entries:e,onRun:t,onClose:n}){let r=m(``)
,s=g(r.value)
,c=w(l.value)
,d=i(c,r.value)
,f=l.value?.agents.find(e=>d&&`agent`in d.target&&e.agent===d.target.agent)
,p=e.filter(({inbox:e})=>!e)
,_=p.filter(({status:e})=>e!==`parked`).length
,v=m(0)
,y=f&&_>0?v.value:0
,b=f?h(f):``
;return a(x,{title:E(`assign.title`,{count:e.length}),action:E(`assign`),disabled:!d,onSubmit:()=>d&&t(k(d,y*L)),onClose:n,children:[a(u,{name:`target`,label:M(`transfer.to`),empty:s,choices:c,text:r.value,onText:e=>r.value=e}),f&&_>0&&a(o,{label:E(`assign.how`),value:String(y),choices:[0,...I].map(e=>({value:String(e),label:E(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>v.value=Number(e.value)}),y>0&&a(`p`,{class:`soft`,children:E(`assign.kept`)}),f&&_<p.length&&a(`p`,{class:`soft`,children:E(`assign.hint`)}),a(`p`,{class:`availability`,role:`status`,children:b||p.length>0&&(!f||_>0&&y===0)&&d?.warning})]})}
function V({entries:e,onRun:n,onClose:r}){return a(x,{title:E(`tag.title`,{count:e.length}),action:M(`tags.add`),onSubmit:e=>n(N(String(e.get(`tag`)))),onClose:r,children:a(o,{name:`tag`,label:E(`tag.name`),choices:t().map(e=>({value:e,label:c(e)}))})})}
function H({entries:e,onRun:t,onClose:n}){let r=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>p(e)?.dispositions??[])
,i=[...new Set(r.flat())].filter(e=>r.every(t=>t.length===0||t.includes(e)))
;return a(x,{title:E(`close.title`,{count:e.length}),action:E(`close`),onSubmit:e=>t(D(String(e.get(`disposition`)??``))),onClose:n,children:[a(`p`,{children:E(`close.hint`)}),i.length>0&&a(o,{name:`disposition`,label:M(`finish.result`),emptyLabel:E(`close.none`),choices:i.map(e=>({value:e,label:f(e)}))})]})}
function U({bulk:t,onChange:n}){let i=y(null)
,[o,c]=[t.total.value,t.results.value]
,[l,u]=[c.filter(({isDone:e})=>e),c.filter(({isDone:e})=>!e)]
,f=c.find(e=>e.remedy)?.remedy
;return b(()=>{document.activeElement?.matches(`body, .list-tools button`)&&i.current?.focus()
},[c]),o===0?null:a(`section`,{ref:i,class:`bulk-results`,"aria-label":E(`results`),tabIndex:-1,children:[a(`div`,{class:`row`,children:[a(`b`,{class:`grow`,role:`status`,children:t.isRunning?E(`results.running`,{number:c.length+1,total:o}):E(`results.done`,{done:l.length,total:o})}),f&&a(d,{small:!0,disabled:t.isRunning,onClick:()=>{let e=c.filter(e=>e.remedy===f).map(({entry:e})=>e)
;t.run(e,f===`undo`?F:O).then(n)
},children:E(f)}),a(d,{bare:!0,small:!0,icon:S,iconLabel:E(`results.hide`),disabled:t.isRunning,onClick:()=>t.total.value=0})]}),a(`ul`,{children:[...u,...l].map(({entry:{session:t,nick:n},isDone:i,text:o})=>a(`li`,{class:i?``:`failed`,children:[a(i?s:r,{}),a(`span`,{children:[a(`bdi`,{children:e(n,t)}),`: `,o]})]},t))})]})}
export{R as BulkBar};