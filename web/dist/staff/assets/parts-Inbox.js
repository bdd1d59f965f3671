import{Jn as e,Tn as t,dt as n,m as r,p as i,pt as a}from"./shared.js";import{D as o,T as s,d as c,i as l,m as u,n as d,p as f,s as p}from"./figures.js";function m({view:m}){let{selection:h,now:g}=m.data
,{channel:_,unit:v,service:y,queue:b}=h.filters
,x={...c(h),of:`channel`,metrics:u.columns.join()}
,S=a(()=>e(`GET /v1/statistics`,{query:x,timeoutMs:6e4}),f(x),g)
,{rows:C=[],total:w}=S.data.value??{}
,T=r(g)
,E=v||y||b?void 0:T?.filter(({channel:e})=>!_||e===_)
,D=E?[`open`,`unattended`]:[]
,O=(e,t)=>[...D.map(e=>i(E??[],e,t)).map(e=>({value:e,text:s(e,`count`)})),...u.columns.map(n=>m.cell(n,e,t?{channel:t}:{}))]
,k=new Map(C.filter(({metrics:e})=>u.columns.some(t=>e[t])).map(e=>[e.id??``,e]))
,A=[...new Set([...k.keys(),...(E??[]).map(({channel:e})=>e)])].sort()
;return t(l,{title:o(`table.inbox`),note:o(`inbox.note`),children:[S.problem.value&&t(`p`,{role:`alert`,children:n(S.problem.value)}),A.length>0&&t(d,{label:o(`table.inbox`),name:o(`one.channel`),columns:[...D.map(e=>({key:e,title:o(`inbox.${e}`)})),...u.columns.map(e=>m.column(e))],rows:A.map(e=>({key:e,name:p(`channel`,e),cells:O(k.get(e),e)})),total:A.length>1?O(w):void 0}),w&&A.length===0&&t(`p`,{children:o(`table.empty`)})]})}
export{m as Inbox};