import{$ as e,Y as t,Z as n,ot as r}from"./words.js";import{E as i,S as a,_,b,k as c,v,w as u,x,y}from"./templates.js";function p(e,t){let n=v(t)
;for(let r=2
;u(e,n)>=0;r+=1)n=`${v(t)}-${r}`;
return{step:n,...t}}
function m(t,n,i){if(n===void 0)return r(t,`next`,i);let a=r(t.on,n,i)
;return r(t,`on`,e(a)?void 0:a)}
function h(e,{kind:t,result:n,from:a,to:_},c,u){let y=e[a]
,h=e=>v(c)===`close`||e===void 0?c:{...c,next:e}
;if(!y||t===`skipped`)return e.toSpliced(a+1,0,c);if(t===`next`&&!(`if`in y&&`next`in y))return e.toSpliced(a,1,r(y,`next`,v(y)===`pass`?i(c):void 0),h(y.next));let g=m(y,n,i(c))
;t===`result`&&b(g)&&!b(y)&&(g=r(g,`next`,void 0));
let o=Math.max(_,a+1)
,l=[...e.with(a,g),...o<e.length?[]:[p([...e,c],u)]]
,f=function(e,t){let[n={},r]=[e[t-1],i(e[t])]
;return`if`in n?e.toSpliced(t,0,p(e,{next:r})):x(n)?e.with(t-1,{...n,next:r}):e}([...l,c],o).slice(0,-1)
;return f.toSpliced(o+f.length-l.length,0,h(_>a?void 0:e[_]?.step))}
function g(e,i,a){return e.map(e=>Object.keys(t(e.on)).filter(t=>n(e.on,t)===i).reduce((e,t)=>m(e,t,a),e.next===i?r(e,`next`,a):e))}
function o(e,t,n){let a=e[t]?.renamed_from??i(e[t])
,_=r({...e[t],step:n},`renamed_from`,a===n?void 0:a)
;return g(e.with(t,_),i(e[t]),n)}
function l(e,t){let[n,r={},a]=[e[t-1],e[t],e[t+1]]
,b=e.toSpliced(t,1)
;if(i(r)===`closed`&&a)return o(b,t,_);let c=r.next===r.step||`if`in r?void 0:r.next
;return n&&c!==void 0&&x(n)&&(b[t-1]={...n,next:c}),g(b,i(r),v(r)===`close`?void 0:c??a?.step)}
function f(e,t){let n=t.filter(({text:e})=>e.trim())
,i=y(e).reduce((e,t)=>m(e,t,void 0),e)
,a=n.reduce((e,{text:t,target:n})=>m(e,t.trim(),n),i)
;return n.length===0?r(a,`choices`,void 0):{...r(a,`expect`,void 0),choices:n.map(({text:e})=>e.trim())}}
function s(e,t){let{next:n,...r}=e[t]??{}
;if(n===void 0||!(`if`in r)||v(r)===`pass`)return e;let i=e.toSpliced(t,1,r,p(e,{next:n}))
;return c(i).includes(t+2)?e:i}
function d(e,t,n){let r=e[t]?.next
;if(r!==void 0)return e.toSpliced(t+1,0,p(e,{next:r}));let a=e[t+1]?e:[...e,p(e,n)]
;return a.with(t,{...e[t],next:i(a[t+1])})}
function S(e,t,n){if(v(e[t]??{})!==`bot`)return e;let r=a(e,t,`solved`)
;return e[r.to]?h(e,r,p(e,n),n):e}
export{l as a,m as c,s as i,p as l,d as n,o,h as r,f as s,S as t};