import{Bn as e,Ct as t,Dn as n,E as r,Gn as i,Lt as a,M as o,Nt as s,Qr as c,S as l,Vn as u,Vr as d,Zr as f,_ as p,_t as m,ei as h,jn as g,ni as _,w as v,wn as y,wt as b,xn as x,y as S}from"./shared.js";import{C,S as w,_ as T,a as E,b as D,c as O,i as k,k as A,l as j,n as M,o as N,r as P,s as F}from"./work.js";var I=[1,4,24]
,L=36e5
;function R({desk:e}){let{bulk:n}=e
,{value:r}=e.lists.listed
,i=r.filter(({session:e})=>n.selected.value.includes(e))
;c(()=>{i.length<n.selected.peek().length&&(n.selected.value=i.map(({session:e})=>e))
},[r]);
let o=r.map(({session:e})=>e).filter(t=>w.value===`mine`&&!T(l.value)||!e.isActive(t))
,[s,u]=h(null)
,d=async t=>{u(null),await n.run(s?.entries??i,w.peek()===`all`?N(t):t),e.lists.refresh()
}
;return y(_,{children:[i.length>0&&y(`div`,{class:`list-tools`,children:[y(`div`,{class:`row`,children:[y(`b`,{class:`grow`,children:C(`selected`,{count:i.length})}),y(t,{bare:!0,small:!0,onClick:()=>n.select(o,!0),children:C(`select.all`)}),y(t,{bare:!0,small:!0,icon:a,iconLabel:C(`select.none`),onClick:()=>n.clear()})]}),y(z,{entries:i,isBusy:n.isRunning,onRun:d,onOpen:e=>u({Dialog:e,entries:i})})]}),s&&y(s.Dialog,{entries:s.entries,onRun:d,onClose:()=>u(null)}),y(U,{bulk:n,onChange:()=>e.lists.refresh()})]})}
function z({entries:e,isBusy:r,onRun:i,onOpen:a}){let o=!r&&e.some(({status:e})=>e!==`closed`)
,s=!r&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return y(`div`,{class:`row`,role:`group`,"aria-label":C(`actions`),children:[y(t,{small:!0,disabled:!s,onClick:()=>i(O),children:C(`take`)}),y(t,{small:!0,disabled:!s,onClick:()=>a(B),children:C(`assign`)}),n().length>0&&y(t,{small:!0,disabled:!s,onClick:()=>a(V),children:C(`tag`)}),y(t,{small:!0,disabled:!o,onClick:()=>a(H),children:C(`close`)}),e.every(({inbox:e})=>e)&&y(t,{small:!0,disabled:!o,onClick:()=>i(E),children:C(`spam`)})]})}
function B({entries:e,onRun:t,onClose:n}){let i=d(``)
,a=S(i.value)
,o=D(g.value)
,s=r(o,i.value)
,c=g.value?.agents.find(e=>s&&`agent`in s.target&&e.agent===s.target.agent)
,l=e.filter(({inbox:e})=>!e)
,u=l.filter(({status:e})=>e!==`parked`).length
,f=d(0)
,h=c&&u>0?f.value:0
,_=c?p(c):``
;return y(m,{title:C(`assign.title`,{count:e.length}),action:C(`assign`),disabled:!s,onSubmit:()=>s&&t(P(s,h*L)),onClose:n,children:[y(v,{name:`target`,label:A(`transfer.to`),empty:a,choices:o,text:i.value,onText:e=>i.value=e}),c&&u>0&&y(b,{label:C(`assign.how`),value:String(h),choices:[0,...I].map(e=>({value:String(e),label:C(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>f.value=Number(e.value)}),h>0&&y(`p`,{class:`soft`,children:C(`assign.kept`)}),c&&u<l.length&&y(`p`,{class:`soft`,children:C(`assign.hint`)}),y(`p`,{class:`availability`,role:`status`,children:_||l.length>0&&(!c||u>0&&h===0)&&s?.warning})]})}
function V({entries:e,onRun:t,onClose:r}){return y(m,{title:C(`tag.title`,{count:e.length}),action:A(`tags.add`),onSubmit:e=>t(M(String(e.get(`tag`)))),onClose:r,children:y(b,{name:`tag`,label:C(`tag.name`),choices:n().map(e=>({value:e,label:i(e)}))})})}
function H({entries:t,onRun:n,onClose:r}){let i=t.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>u(e)?.dispositions??[])
,a=[...new Set(i.flat())].filter(e=>i.every(t=>t.length===0||t.includes(e)))
;return y(m,{title:C(`close.title`,{count:t.length}),action:C(`close`),onSubmit:e=>n(k(String(e.get(`disposition`)??``))),onClose:r,children:[y(`p`,{children:C(`close.hint`)}),a.length>0&&y(b,{name:`disposition`,label:A(`finish.result`),emptyLabel:C(`close.none`),choices:a.map(t=>({value:t,label:e(t)}))})]})}
function U({bulk:e,onChange:n}){let r=f(null)
,[i,l]=[e.total.value,e.results.value]
,[u,d]=[l.filter(({isDone:e})=>e),l.filter(({isDone:e})=>!e)]
,p=l.find(e=>e.remedy)?.remedy
;return c(()=>{document.activeElement?.matches(`body, .list-tools button`)&&r.current?.focus()
},[l]),i===0?null:y(`section`,{ref:r,class:`bulk-results`,"aria-label":C(`results`),tabIndex:-1,children:[y(`div`,{class:`row`,children:[y(`b`,{class:`grow`,role:`status`,children:e.isRunning?C(`results.running`,{number:l.length+1,total:i}):C(`results.done`,{done:u.length,total:i})}),p&&y(t,{small:!0,disabled:e.isRunning,onClick:()=>{let t=l.filter(e=>e.remedy===p).map(({entry:e})=>e)
;e.run(t,p===`undo`?j:F).then(n)
},children:C(p)}),y(t,{bare:!0,small:!0,icon:a,iconLabel:C(`results.hide`),disabled:e.isRunning,onClick:()=>e.total.value=0})]}),y(`ul`,{children:[...d,...u].map(({entry:{session:e,nick:t},isDone:n,text:r})=>y(`li`,{class:n?``:`failed`,children:[y(n?s:x,{}),y(`span`,{children:[y(`bdi`,{children:o(t,e)}),`: `,r]})]},e))})]})}
export{R as BulkBar};