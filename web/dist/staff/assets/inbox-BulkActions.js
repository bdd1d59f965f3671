import{At as e,Cn as t,E as n,Et as r,Gr as i,Hr as a,In as o,Mn as s,Mr as c,N as l,O as u,Ur as d,_t as f,gn as p,gt as m,jn as h,pn as g,qr as _,ut as v,w as y,x as b,yn as x}from"./shared.js";import{E as S,_ as C,a as w,b as T,i as E,n as D,o as O,r as k,s as A,y as j}from"./work.js";var M=[1,4,24]
,N=36e5
;function P({desk:t}){let{bulk:n}=t
,{value:r}=t.lists.listed
,a=r.filter(({session:e})=>n.selected.value.includes(e))
;d(()=>{a.length<n.selected.peek().length&&(n.selected.value=a.map(({session:e})=>e))
},[r]);
let o=r.map(({session:e})=>e).filter(e=>j.value===`mine`&&!y.value.agent||!t.isActive(e))
,[s,c]=i(null)
,l=async e=>{c(null),await n.run(s?.entries??a,j.peek()===`all`?O(e):e),t.lists.refresh()
}
;return p(_,{children:[a.length>0&&p(`div`,{class:`list-tools`,children:[p(`div`,{class:`row`,children:[p(`b`,{class:`grow`,children:T(`selected`,{count:a.length})}),p(m,{bare:!0,small:!0,onClick:()=>n.select(o,!0),children:T(`select.all`)}),p(m,{bare:!0,small:!0,icon:e,iconLabel:T(`select.none`),onClick:()=>n.clear()})]}),p(F,{entries:a,isBusy:n.isRunning,onRun:l,onOpen:e=>c({Dialog:e,entries:a})})]}),s&&p(s.Dialog,{entries:s.entries,onRun:l,onClose:()=>c(null)}),p(z,{bulk:n})]})}
function F({entries:e,isBusy:t,onRun:n,onOpen:r}){let i=!t&&e.some(({status:e})=>e!==`closed`)
,a=!t&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return p(`div`,{class:`row`,role:`group`,"aria-label":T(`actions`),children:[p(m,{small:!0,disabled:!a,onClick:()=>n(A),children:T(`take`)}),p(m,{small:!0,disabled:!a,onClick:()=>r(I),children:T(`assign`)}),x().length>0&&p(m,{small:!0,disabled:!a,onClick:()=>r(L),children:T(`tag`)}),p(m,{small:!0,disabled:!i,onClick:()=>r(R),children:T(`close`)}),e.every(({inbox:e})=>e)&&p(m,{small:!0,disabled:!i,onClick:()=>n(w),children:T(`spam`)})]})}
function I({entries:e,onRun:r,onClose:i}){let a=c(``)
,o=b(a.value)
,s=C(t.value)
,l=u(s,a.value)
,d=t.value?.agents.find(e=>l&&`agent`in l.target&&e.agent===l.target.agent)
,m=e.filter(({inbox:e})=>!e)
,h=m.filter(({status:e})=>e!==`parked`).length
,g=c(null)
,_=d?.state===`ready`&&d.load+h<=d.capacity
,y=d&&h>0?g.value??(_?0:4):0
;return p(v,{title:T(`assign.title`,{count:e.length}),action:T(`assign`),disabled:!l,onSubmit:()=>l&&r(k(l,y*N)),onClose:i,children:[p(n,{name:`target`,label:S(`transfer.to`),empty:o,choices:s,text:a.value,onText:e=>a.value=e}),d&&h>0&&p(f,{label:T(`assign.how`),value:String(y),choices:[0,...M].map(e=>({value:String(e),label:T(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>g.value=Number(e.value)}),y>0&&p(`p`,{class:`soft`,children:T(`assign.kept`)}),d&&h<m.length&&p(`p`,{class:`soft`,children:T(`assign.hint`)}),p(`p`,{class:`availability`,role:`status`,children:m.length>0&&(!d||h>0&&y===0)&&l?.warning})]})}
function L({entries:e,onRun:t,onClose:n}){return p(v,{title:T(`tag.title`,{count:e.length}),action:S(`tags.add`),onSubmit:e=>t(D(String(e.get(`tag`)))),onClose:n,children:p(f,{name:`tag`,label:T(`tag.name`),choices:x().map(e=>({value:e,label:o(e)}))})})}
function R({entries:e,onRun:t,onClose:n}){let r=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>s(e)?.dispositions??[])
,i=[...new Set(r.flat())].filter(e=>r.every(t=>t.length===0||t.includes(e)))
;return p(v,{title:T(`close.title`,{count:e.length}),action:T(`close`),onSubmit:e=>t(E(String(e.get(`disposition`)??``))),onClose:n,children:[p(`p`,{children:T(`close.hint`)}),i.length>0&&p(f,{name:`disposition`,label:S(`finish.result`),emptyLabel:T(`close.none`),choices:i.map(e=>({value:e,label:h(e)}))})]})}
function z({bulk:t}){let n=a(null)
,[i,o]=[t.total.value,t.results.value]
,[s,c]=[o.filter(({isDone:e})=>e),o.filter(({isDone:e})=>!e)]
;return d(()=>{document.activeElement?.matches(`body, .list-tools button`)&&n.current?.focus()
},[o]),i===0?null:p(`section`,{ref:n,class:`bulk-results`,"aria-label":T(`results`),tabIndex:-1,children:[p(`div`,{class:`row`,children:[p(`b`,{class:`grow`,role:`status`,children:t.isRunning?T(`results.running`,{number:o.length+1,total:i}):T(`results.done`,{done:s.length,total:i})}),p(m,{bare:!0,small:!0,icon:e,iconLabel:T(`results.hide`),disabled:t.isRunning,onClick:()=>t.total.value=0})]}),p(`ul`,{children:[...c,...s].map(({entry:{session:e,nick:t},isDone:n,text:i})=>p(`li`,{class:n?``:`failed`,children:[p(n?r:g,{}),p(`span`,{children:[p(`bdi`,{children:l(t,e)}),`: `,i]})]},e))})]})}
export{P as BulkBar};