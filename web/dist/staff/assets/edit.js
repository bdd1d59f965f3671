import{Q as e,Y as t,Z as n,ot as r}from"./words.js";import{E as i,S as a,_,b,v,w as l,x,y}from"./templates.js";function f(e,t){let n=v(t)
;for(let r=2
;l(e,n)>=0;r+=1)n=`${v(t)}-${r}`;
return{step:n,...t}}
function p(t,n,i){if(n===void 0)return r(t,`next`,i);let a=r(t.on,n,i)
;return r(t,`on`,e(a)?void 0:a)}
function m(e,{kind:t,result:n,from:a,to:_},l,y){let m=e[a]
,h=e=>v(l)===`close`||e===void 0?l:{...l,next:e}
;if(!m||t===`skipped`)return e.toSpliced(a+1,0,l);if(t===`next`&&!(`if`in m&&`next`in m))return e.toSpliced(a,1,r(m,`next`,v(m)===`pass`?i(l):void 0),h(m.next));let g=p(m,n,i(l))
;t===`result`&&b(g)&&!b(m)&&(g=r(g,`next`,void 0));
let o=Math.max(_,a+1)
,c=[...e.with(a,g),...o<e.length?[]:[f([...e,l],y)]]
,d=function(e,t){let[n={},r]=[e[t-1],i(e[t])]
;return`if`in n?e.toSpliced(t,0,f(e,{next:r})):x(n)?e.with(t-1,{...n,next:r}):e}([...c,l],o).slice(0,-1)
;return d.toSpliced(o+d.length-c.length,0,h(_>a?void 0:e[_]?.step))}
function h(e,i,a){return e.map(e=>Object.keys(t(e.on)).filter(t=>n(e.on,t)===i).reduce((e,t)=>p(e,t,a),e.next===i?r(e,`next`,a):e))}
function g(e,t,n){let a=e[t]?.renamed_from??i(e[t])
,_=r({...e[t],step:n},`renamed_from`,a===n?void 0:a)
;return h(e.with(t,_),i(e[t]),n)}
function o(e,t){let[n,r={},a]=[e[t-1],e[t],e[t+1]]
,b=e.toSpliced(t,1)
;if(i(r)===`closed`&&a)return g(b,t,_);let l=r.next===r.step||`if`in r?void 0:r.next
;return n&&l!==void 0&&x(n)&&(b[t-1]={...n,next:l}),h(b,i(r),v(r)===`close`?void 0:l??a?.step)}
function c(e,t){let n=t.filter(({text:e})=>e.trim())
,i=y(e).reduce((e,t)=>p(e,t,void 0),e)
,a=n.reduce((e,{text:t,target:n})=>p(e,t.trim(),n),i)
;return n.length===0?r(a,`choices`,void 0):{...r(a,`expect`,void 0),choices:n.map(({text:e})=>e.trim())}}
function d(e,t){let{next:n,...r}=e[t]??{}
;return n===void 0||!(`if`in r)||v(r)===`pass`?e:e.toSpliced(t,1,r,f(e,{next:n}))}
function s(e,t,n){let r=e[t]?.next
;if(r!==void 0)return e.toSpliced(t+1,0,f(e,{next:r}));let a=e[t+1]?e:[...e,f(e,n)]
;return a.with(t,{...e[t],next:i(a[t+1])})}
function u(e,t,n){if(v(e[t]??{})!==`bot`)return e;let r=a(e,t,`solved`)
;return e[r.to]?m(e,r,f(e,n),n):e}
export{o as a,c,f as i,p as l,s as n,g as o,m as r,d as s,u as t};