var e=[1,2,5,10,15,30,60,120,300,600,900,1800,3600,7200,10800,21600,43200]
,t=4
;function n(e){let t=10**Math.floor(Math.log10(e))
;return t*([1,2,5].find(n=>n*t>=e)??10)}
function r(r,i){if(i===`ratio`&&(r>.6||r===0)&&r<=1)return[0,.25,.5,.75,1];let a=Math.max(r/t,{count:1,duration:1e3,ratio:.01}[i])
,o=i===`duration`&&(e.find(e=>e*1e3>=a)??n(a/864e5)*86400)
,s=o?o*1e3:n(a)
,c=Math.max(1,Math.ceil(r/s-1e-9))
;return Array.from({length:c+1},(e,t)=>Number((t*s).toPrecision(12)))}
function i(e,t,n){let r=Math.ceil(e/Math.max(1,t))
,i=n.at(-1)??1
;return n.find(e=>e>=r)??Math.ceil(r/i)*i}
var a=(e,t)=>e>0&&t>0?Math.ceil(e/t*5):0
,o=e=>e.map((t,n)=>t?`${e[n-1]?`L`:`M`}${t[0].toFixed(1)} ${t[1].toFixed(1)}`:``).join(``)
;export{r as i,o as n,a as r,i as t};