import{Cn as e,I as t,Ir as n,Sr as r,X as i,kn as a,ln as o,lt as s,un as c}from"./shared.js";import{D as l,b as u,d,i as f}from"./figures.js";function p({selection:p}){let m=r([])
,h=r(``)
,{busy:g,error:_,run:v}=i()
,y=async()=>{let e={...d(p),metric:`mean_score`,comments:!0,cursor:h.value??``}
,t=await a(`GET /v1/statistics/conversations`,{query:e,timeoutMs:6e4})
;m.value=[...m.value,...t.conversations],h.value=t.cursor
}
;n(()=>void v(y),[]);
let b=m.value.length
,x=m.value.filter(({comment:e})=>e)
;return o(f,{title:l(`comments.title`),note:b?l(`comments.read`,{count:b}):``,children:[o(`ul`,{class:`survey-comments`,"aria-busy":g.value,children:x.map(({record:n,comment:r,numerator:i})=>o(`li`,{children:[o(`b`,{children:l(`comments.score`,{score:i})}),o(`p`,{dir:`auto`,children:r}),o(`a`,{href:t({view:`all`,open:n.session}),children:[n.last_agent?c(n.last_agent):e(n.service),` ·`,` `,u(Date.parse(n.ended??n.started),p.zone)]})]},n.session))}),g.value&&o(`p`,{role:`status`,children:l(`comments.loading`)}),h.value!==``&&x.length===0&&o(`p`,{children:l(`comments.none`)}),_.value&&o(`p`,{role:`alert`,children:_.value}),(h.value||_.value)&&o(`p`,{children:o(s,{small:!0,onClick:()=>void v(y),children:l(`comments.more`)})})]})}
export{p as Comments};