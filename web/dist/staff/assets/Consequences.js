import{Dr as e,ni as t,wn as n}from"./shared.js";import{E as r,I as i,f as a,i as o,lt as s,r as c,u as l,x as u}from"./words.js";import{t as d}from"./Link.js";import{t as f}from"./Notice.js";import{i as p,r as m}from"./Fold.js";var h=20
;function g({outcome:r,entries:i=[]}){let{errors:l,warnings:u,regained_access:d,retention:p}=r
;return n(t,{children:[n(b,{kind:`error`,findings:l,entries:i}),r.removes_own_access&&n(f,{kind:`warning`,children:s(`change.ownAccess`)}),p.map(({kind:t,service:r=``,keep:i,count:o,capped:l,effective_at:u})=>n(f,{kind:`warning`,children:[s(`retention.deletes.${t}`,{service:c({section:`service`,name:r}),keep:a({"x-kind":`duration`},i),time:e(u)}),` `,s(l?`retention.capped`:o>0?`retention.estimate`:`retention.none`,{count:o})]},`${t} ${r}`)),d.length>0&&n(f,{kind:`warning`,children:[s(`change.regained`,{count:d.length}),n(_,{items:d,children:e=>`${o(e)} (${e.roles.join(`, `)})`})]}),n(b,{kind:`warning`,findings:u,entries:i})]})}
function _({items:e,children:t}){return n(`ul`,{class:`admin-findings`,children:[e.slice(0,h).map((e,r)=>n(`li`,{children:t(e)},r)),e.length>h&&n(`li`,{children:s(`words.more`,{count:e.length-h})})]})}
function v({edit:e=-1,key:t,path:n},i){let a=i[e]
;if(a)return{entry:a,path:t?.split(`.`)??[]};let[o=``,...s]=n.replaceAll(`"`,``).split(`.`)
,c=s.findIndex((e,t)=>t>0&&u(o).properties?.[e])
,l=r(o)?0:o===`agent`?c<0?s.length:c:1
;return{entry:{section:o,name:s.slice(0,l).join(`.`)},path:s.slice(l)}}
function y({finding:e,entries:r}){let{entry:a,path:c}=v(e,r)
,{section:u,name:f}=a
,h={section:u,path:u===`flow`?[]:c}
,{line:g,message:_}=e
,y=g&&i.value?s(`change.line`,{line:g}):l(u,h.path)
;return n(t,{children:[u&&n(d,{to:p(h,f),children:[...new Set([o(a),y])].filter(Boolean).join(` · `)}),u&&`: `,n(m,{text:_,name:f,...h})]})}
function b({kind:e,findings:t,entries:r}){return t.length===0?null:n(`div`,{class:`admin-notice ${e}`,children:n(_,{items:t,children:e=>n(y,{finding:e,entries:r})})})}
export{b as n,g as t};