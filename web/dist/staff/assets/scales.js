var e=[1,2,5,10,15,30,60,120,300,600,900,1800,3600,7200,10800,21600,43200]
;function t(e){let t=10**Math.floor(Math.log10(e))
;return t*([1,2,5].find(n=>n*t>=e)??10)}
function n(n,r){if(r===`ratio`&&(n>.6||n===0)&&n<=1)return[0,.25,.5,.75,1];let i=Math.max(n/4,{count:1,duration:1e3,ratio:.01}[r])
,a=r===`duration`&&(e.find(e=>e*1e3>=i)??t(i/864e5)*86400)
,o=a?a*1e3:t(i)
,s=Math.max(1,Math.ceil(n/o-1e-9))
;return Array.from({length:s+1},(e,t)=>Number((t*o).toPrecision(12)))}
function r(e,t,n){let r=Math.ceil(e/Math.max(1,t))
,i=n.at(-1)??1
;return n.find(e=>e>=r)??Math.ceil(r/i)*i}
var i=(e,t)=>e>0&&t>0?Math.ceil(e/t*5):0
,a=e=>e.map((t,n)=>t?`${e[n-1]?`L`:`M`}${t[0].toFixed(1)} ${t[1].toFixed(1)}`:``).join(``)
;export{n as i,a as n,i as r,r as t};