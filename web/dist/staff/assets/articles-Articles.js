import{C as e,Dr as t,En as n,Et as r,Gr as i,Ir as a,Lr as o,On as s,Or as c,Pn as l,S as u,Tt as d,Wr as f,Xr as p,Zn as m,_t as h,br as g,cn as _,di as v,dt as y,ft as b,k as x,l as S,mt as C,oi as w,pt as T,ri as ee,rr as E,ui as D,zt as O}from"./shared.js";import{A as k,M as te}from"./talk.js";var A=i({title:`Articles`,intro:`Write or import your help articles. Then an admin can switch on the answer bot and agent assist for a service, under Automation.`,choose:`Select an article, or write a new one.`,find:`Find by title`,new:`New article`,back:`Back to the list`,count:{one:`{count} article`,other:`{count} articles`},narrow:`Search to see the other articles.`,more:`and {count} more`,"search.keywords":`Search by keywords`,"search.hybrid":`Search by keywords and meaning`,"search.indexing":`New text is found by keywords until its embeddings are ready`,"search.failing":`The embedding model fails, so search falls back to keywords: {error}`,"search.rejected":`The embedding model rejected a passage of this article.`,id:`ID: {id}`,"field.title":`Title`,"field.text":`Text`,"field.language":`Language`,"field.url":`Public link`,"field.units":`Units`,"field.questions":`Example questions`,"field.internal":`Internal`,optional:`optional`,preview:`Preview`,"questions.hint":`one per line, as customers would ask`,"language.hint":`such as en; empty for all customers`,"units.hint":`none means all`,"internal.long":`Internal: only staff see it, and the bot never uses it`,personal:`Leave out personal data: earlier versions are kept, and erasure does not cover them.`,foreign:`This article is shared with other units. Only an admin can change it.`,conflict:`Someone else has changed or deleted this article. Save again to replace their version, or discard your changes to see it.`,save:`Save`,saved:`Saved. It can be found now.`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,import:`Import`,"import.title":`Import articles`,"import.formats":`Markdown, web pages, spreadsheets with the columns Title and Text, and Zendesk or Intercom exports. You see the changes before they apply.`,"import.files":`Choose files`,"import.folder":`Choose a folder`,"import.chosen":{one:`{count} file`,other:`{count} files`},"import.base":`Address of your help pages`,"import.base.hint":`optional; completes relative links`,"import.overwrite":`Overwrite Internal, units and example questions, even if the files do not set them`,"import.kept":`These stay internal, although their files do not say so`,public:`Public`,masked:`Customers will see a part of the text masked, such as an IBAN. An admin can add an exception to the masks.`,"import.prune":`Remove all articles that are not in these files`,"import.pruneUnits":`Remove all articles of the chosen units that are not in these files`,"import.check":`Show changes`,"import.tooLarge":`The files are larger than 24 MiB in total. Import them in parts. Nothing was changed.`,"import.unreadable":`{name} cannot be read. Nothing was changed.`,working:`Working…`,apply:{one:`Apply {count} change`,other:`Apply {count} changes`},applied:{one:`{count} change is active as version {version}.`,other:`{count} changes are active as version {version}.`},added:`{count} to add`,changed:`{count} to change`,removed:`{count} to remove`,skipped:`{count} skipped`,warning:`Warning: {message}.`,warnings:{one:`{count} warning`,other:`{count} warnings`},same:`There is nothing to change.`,version:`Version {version}`,versions:`Versions`,"versions.none":`There are no versions yet.`,"versions.active":`Active`,"versions.compare":`Compare`,"versions.restore":`Restore version {version}`,"versions.older":`Older`,"versions.newest":`Newest`},{de:()=>f(()=>import(`./articles-de.js`),[],import.meta.url)})
,j=3e5
,M=e=>e.field&&e.detail?c(h(e.detail)):C(e)
,N=e=>u({article:``,view:``,...e},{step:!0})
,P=e=>({"If-Match":String(e)})
,F=()=>m(`GET /v1/knowledge/articles`,{timeoutMs:j})
,I=(e,t)=>m(`GET /v1/knowledge/articles/{article}`,{path:{article:e},query:t?{version:t}:{}})
;function ne(e,t){let n=[...e.toLowerCase()].slice(0,30).join(``).match(/[\p{L}\p{N}]+/gu)?.join(`-`)??`article`
,r=n
;for(let e=2
;t.includes(r);e+=1)r=`${n}-${e}`;
return r}
var L=500
,re=[`title`,`text`,`language`,`url`,`units`,`questions`,`internal`]
,ie=[`removed`,`changed`,`added`]
;function R({title:e,children:t}){return n(`div`,{class:`row`,children:[n(`h2`,{class:`grow cut`,dir:`auto`,children:e}),t,n(d,{bare:!0,icon:O,iconLabel:A(`back`),onClick:()=>N({})})]})}
var z=({text:e})=>e?n(`p`,{class:`refusal`,role:`alert`,children:e}):null
;function B({label:e,checked:t,onChange:r}){return n(`label`,{class:`row`,children:[n(`input`,{type:`checkbox`,checked:t,onChange:({currentTarget:e})=>r(e.checked)}),e]})}
var V=({units:e,may_share:t})=>t&&e.length>1?[]:e
;function H({list:e,units:r,onChange:i}){let a=[...new Set([...e.units,...r])]
;return a.length<2?null:n(`fieldset`,{children:[n(`legend`,{children:[n(`b`,{children:A(`field.units`)}),` `,e.may_share&&n(`span`,{class:`soft`,children:A(`units.hint`)})]}),n(`div`,{class:`row wraps`,children:a.map(e=>n(B,{label:t(e,l.value?.units.find(t=>t.unit===e)?.title),checked:r.includes(e),onChange:t=>i(t?[...r,e]:r.filter(t=>t!==e))},e))})]})}
function U({title:e,rows:t,open:r}){return t.length===0?null:n(`details`,{class:`article-changes`,open:r,children:[n(`summary`,{children:e}),n(`ul`,{children:[t.slice(0,L).map(([e,t],r)=>n(`li`,{children:[n(`bdi`,{children:e}),` `,n(`span`,{class:`soft`,children:t})]},r)),t.length>L&&n(`li`,{class:`soft`,children:A(`more`,{count:t.length-L})})]})]})}
function W({result:{changes:e,skipped:t,kept_internal:r,warnings:i=[]}}){let a=e=>re.filter(t=>e.includes(t)).map(e=>A(`field.${e}`))
;return n(v,{children:[n(U,{title:A(`skipped`,{count:t.length}),rows:t.map(({source:e,cause:t})=>[e,c(h(t))]),open:t.some(({error:e})=>e)}),n(U,{title:A(`warnings`,{count:i.length}),rows:i.map(({source:e,message:t})=>[e,c(h(t))]),open:!0}),n(U,{title:A(`import.kept`),rows:r.map(e=>[e,``]),open:!0}),n(U,{title:A(`masked`),rows:e.filter(({masked:e})=>e).map(({title:e})=>[e,``]),open:!0}),ie.map(t=>{let r=e.filter(({change:e})=>e===t)
,i=r.map(({title:e,fields:t,internal:n})=>[e,[A(n?`field.internal`:`public`),a(t).join(`, `)].filter(Boolean).join(` · `)])
;return n(U,{title:A(t,{count:r.length}),rows:i,open:r.length<=20},t)}),e.length===0&&n(`p`,{children:A(`same`)})]})}
function G(e){let{id:t,list:r,reload:i}=e
,a=T(async()=>t?I(t):null,t,r.version)
,[o,s]=[a.data.value,a.problem.value]
;return t&&!o?n(z,{text:s?y(s,M):``}):n(K,{...e,stored:o,reload:()=>i().then(()=>a.load())})}
function K({id:e,list:t,reload:r,saved:i,stored:a}){let o=ee(()=>new g(`sessionStorage`,`holdfast.articles.${E.peek()?.agent}.`),[])
,s=p(o.get(e)??null)
,{content:l,from:u}=s.value??{content:a??{title:``,text:``,units:V(t)},from:a}
,{busy:f,error:_,run:v}=b(M)
,y=p(!1)
,x=t.articles.find(t=>t.id===e)?.editable===!1
,C=t=>{[s.value,i.value]=[t,null],o.set(e,t)
}
,w=e=>C({from:u,content:{...l,...e}})
;D(()=>{let e=S()
;e&&!x&&w({questions:[...new Set([...l.questions??[],e])]})
},[]);
let T=async t=>{let{version:n,articles:a}=await F()
,o=a.map(e=>e.id)
,s=o.includes(e)?await I(e,n):null
;if(JSON.stringify(s)!==JSON.stringify(u))return C({content:l,from:s}),_.value=A(`conflict`),r();let d=e||ne(l.title,o)
,f={path:{article:d},header:P(n),timeoutMs:j}
,{changes:p,warnings:g=[]}=t?await m(`PUT /v1/knowledge/articles/{article}`,{...f,body:t}):await m(`DELETE /v1/knowledge/articles/{article}`,f)
;await r(),C(null);
let v=g.map(({message:e})=>A(`warning`,{message:c(h(e))}))
;p.some(({masked:e})=>e)&&v.push(A(`masked`)),i.value={id:d,notes:v},t&&e||N(t?{article:d}:{})
}
,O=()=>{y.value&&v(()=>T(null)),y.value=!y.value
}
;return n(`form`,{class:`article-form`,"aria-busy":f.value,onSubmit:e=>{e.preventDefault(),v(()=>T(l))
},children:[n(R,{title:a?.title??A(`new`),children:e&&n(`span`,{class:`soft small-text cut`,children:A(`id`,{id:e})})}),n(`fieldset`,{disabled:x||f.value,children:n(q,{list:t,content:l,onChange:w})}),n(`p`,{class:`soft`,children:A(x?`foreign`:`personal`)}),n(z,{text:_.value}),n(`div`,{class:`row wraps`,hidden:x,children:[n(d,{primary:!0,type:`submit`,children:A(`save`)}),s.value&&n(d,{bare:!0,onClick:()=>C(null),children:A(`discard`)}),n(`span`,{class:`grow soft`,role:`status`,children:i.value?.id===e&&[A(`saved`),...i.value.notes].join(` `)}),e&&n(d,{bare:!y.value,onClick:O,children:A(y.value?`delete.sure`:`delete`)})]})]})}
function q({list:e,content:t,onChange:i}){let a=e=>({label:A(`field.${e}`),value:t[e]??``,onInput:({currentTarget:t})=>i({[e]:t.value})})
;return n(v,{children:[n(r,{...a(`title`),required:!0,maxLength:300}),n(`div`,{class:`pair`,children:[n(r,{...a(`text`),hint:`Markdown`,required:!0,lines:10}),n(`section`,{class:`labelled article-preview`,"aria-label":A(`preview`),children:[n(`span`,{class:`label`,children:A(`preview`)}),n(k,{text:t.text,markdown:!0})]})]}),n(r,{label:A(`field.questions`),hint:A(`questions.hint`),lines:3,value:t.questions?.join(`
`)??``,onInput:({currentTarget:e})=>i({questions:e.value.split(`
`)})}),n(`div`,{class:`pair`,children:[n(r,{...a(`url`),hint:A(`optional`),type:`url`}),n(r,{...a(`language`),hint:A(`language.hint`)})]}),n(H,{list:e,units:t.units??[],onChange:e=>i({units:e})}),n(B,{label:A(`internal.long`),checked:t.internal===!0,onChange:e=>i({internal:e})})]})}
var J=24<<20
,Y=/\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i
,X=e=>e.webkitRelativePath.replace(/^[^/]*\//,``)||e.name
;function ae(e){return new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t({name:X(e),content:String(r.result).split(`base64,`)[1]??``}),r.onerror=()=>n(A(`import.unreadable`,{name:X(e)})),r.readAsDataURL(Y.test(e.name)?e:new Blob)
})}
function oe({list:e,reload:t}){let i=p({files:[],units:V(e)})
,a=p(null)
,o=p(``)
,{busy:s,error:c,run:l}=b(M)
,{files:u,prune:f,overwrite:h,units:g=[],base_url:_}=i.value
,v=e=>{[i.value,a.value,o.value]=[{...i.value,...e},null,``]
}
,y=async()=>{a.value=await m(`POST /v1/knowledge/import`,{query:{dry_run:!0},body:i.value,timeoutMs:j})
}
,x=async e=>{let t=e.filter(e=>!/(^|\/)\./.test(X(e)))
;v({files:[]}),t.reduce((e,t)=>e+(Y.test(t.name)?t.size:0),0)>J?c.value=A(`import.tooLarge`):(v({files:await Promise.all(t.map(ae)),folder:e[0]?.webkitRelativePath.split(`/`)[0]??``}),await y())
}
,S=async({version:e})=>{a.value=null;
let n=await m(`POST /v1/knowledge/import`,{header:P(e),body:i.value,timeoutMs:j})
;v({files:[]}),await t(),o.value=A(`applied`,{count:n.changes.length,version:n.version})
}
,C=a.value
;return n(`form`,{"aria-busy":s.value,onSubmit:e=>{e.preventDefault(),l(()=>C?S(C):y())
},children:[n(R,{title:A(`import.title`)}),n(`p`,{class:`soft`,children:[A(`import.formats`),` `,A(`personal`)]}),n(`fieldset`,{disabled:s.value,children:[n(`div`,{class:`row wraps`,children:[n(Z,{label:A(`import.files`),onChoose:e=>void l(()=>x(e))}),n(Z,{label:A(`import.folder`),onChoose:e=>void l(()=>x(e)),isFolder:!0}),u.length>0&&n(`span`,{class:`soft`,children:A(`import.chosen`,{count:u.length})})]}),n(r,{label:A(`import.base`),hint:A(`import.base.hint`),type:`url`,value:_??``,onInput:({currentTarget:e})=>v({base_url:e.value})}),n(H,{list:e,units:g,onChange:e=>v({units:e})}),n(B,{label:A(`import.overwrite`),checked:h===!0,onChange:e=>v({overwrite:e})}),n(B,{label:A(g.length>0&&g.length<e.units.length?`import.pruneUnits`:`import.prune`),checked:f===!0,onChange:e=>v({prune:e})})]}),n(z,{text:c.value}),C&&n(W,{result:C}),n(`div`,{class:`row`,children:[u.length>0&&C?.changes.length!==0&&n(d,{primary:!0,type:`submit`,children:C?A(`apply`,{count:C.changes.length}):A(`import.check`)}),n(`span`,{role:`status`,children:s.value?A(`working`):o.value})]})]})}
function Z({label:e,isFolder:t,onChoose:r}){let i=w(null)
;return n(v,{children:[n(d,{onClick:()=>i.current?.click(),children:e}),n(`input`,{ref:i,type:`file`,hidden:!0,multiple:!0,...t&&{webkitdirectory:!0},onChange:({currentTarget:e})=>{r([...e.files??[]]),e.value=``
}})]})}
function Q({list:e,reload:t}){let r=p(0)
,i={before:r.value||e.version+1}
,{data:o}=T(()=>m(`GET /v1/knowledge/versions`,{query:i}),String(i.before))
,c=p(null)
,{busy:l,error:u,run:f}=b(M)
,h=async e=>{let t=await m(`POST /v1/knowledge/restore`,{query:{dry_run:!0},body:{version:e},timeoutMs:j})
;c.value={version:e,result:t}
}
,g=async(e,n)=>{await m(`POST /v1/knowledge/restore`,{header:P(n),body:{version:e},timeoutMs:j}),[c.value,r.value]=[null,0],await t()
}
,[_,v]=[c.value,o.value?.versions.at(-1)?.version??0]
;return n(`form`,{"aria-busy":l.value,children:[n(R,{title:A(`versions`)}),n(z,{text:u.value}),e.version===0&&n(`p`,{class:`soft`,children:A(`versions.none`)}),n(`ul`,{class:`article-versions`,children:o.value?.versions.map(({version:t,at:r,author:i})=>n(`li`,{children:[n(`div`,{class:`row`,children:[n(`b`,{children:A(`version`,{version:t})}),n(`span`,{class:`grow soft`,children:[a(r),` · `,s(i.replace(/^\w+:/,``))]}),t===e.version?n(`span`,{class:`chip`,children:A(`versions.active`)}):n(d,{small:!0,onClick:()=>void f(()=>h(t)),children:A(`versions.compare`)})]}),_?.version===t&&n(W,{result:_.result}),_?.version===t&&_.result.changes.length>0&&n(`div`,{children:n(d,{primary:!0,onClick:()=>void f(()=>g(t,_.result.version)),children:A(`versions.restore`,{version:t})})})]},t))}),n(`div`,{class:`row`,children:[r.value>0&&n(d,{onClick:()=>r.value=0,children:A(`versions.newest`)}),v>1&&n(d,{onClick:()=>r.value=v,children:A(`versions.older`)})]})]})}
var $=200
,se=5e3
;function ce({tabs:t}){let r=T(F,``)
,{article:i=``,view:a}=e.value
,[o,s]=[r.data.value,r.problem.value]
,c=p(null)
,l=()=>r.load()
;return D(()=>void te(),[]),D(()=>{let e=o?.search===`indexing`||o?.search===`failing`?setTimeout(l,se):void 0
;return()=>clearTimeout(e)},[o]),n(`main`,{class:`library articles ${i||a?`edits`:``}`,children:[n(`h1`,{class:`unseen`,children:A(`title`)}),n(`div`,{class:`entries`,children:[t,o&&n(le,{list:o,open:i}),s&&n(`p`,{class:`empty`,role:`alert`,children:y(s)})]}),n(`div`,{class:`leaf`,children:[o&&a===`import`&&n(oe,{list:o,reload:l}),o&&a===`versions`&&n(Q,{list:o,reload:l}),o&&(i||a===`new`)&&n(G,{id:i,list:o,reload:l,saved:c},i),o&&!i&&!a&&n(`p`,{class:`empty`,children:A(o.articles.length?`choose`:`intro`)})]})]})}
function le({list:e,open:t}){let r=p(``)
,i=x(r.value)
,a=e.articles.filter(({id:e,title:t})=>x(`${t} ${e}`).includes(i)).sort((e,t)=>Number(t.embedding_failed)-Number(e.embedding_failed)||e.title.localeCompare(t.title))
;return n(v,{children:[n(`div`,{class:`row`,children:[n(`input`,{type:`search`,class:`field`,"aria-label":A(`find`),placeholder:A(`find`),onInput:({currentTarget:e})=>r.value=e.value}),n(d,{icon:_,onClick:()=>N({view:`new`}),children:A(`new`)})]}),n(`div`,{class:`row article-tools`,children:[n(`span`,{class:`grow soft small-text`,role:`status`,children:[A(`count`,{count:a.length}),` · `,A(`search.${e.search}`,{error:e.search_error??``})]}),n(d,{small:!0,onClick:()=>N({view:`import`}),children:A(`import`)}),n(d,{small:!0,onClick:()=>N({view:`versions`}),children:A(`versions`)})]}),n(`ul`,{children:[a.slice(0,$).map(({id:e,title:r,language:i,internal:a,embedding_failed:s})=>n(`li`,{children:n(`button`,{type:`button`,"aria-current":t===e||void 0,onClick:()=>N({article:e}),children:[n(`span`,{class:`row`,children:[n(`span`,{class:`cut grow`,dir:`auto`,children:r}),i&&n(`span`,{class:`soft small-text`,children:o(i)}),a&&n(`span`,{class:`small-text article-internal`,children:A(`field.internal`)})]}),s&&n(`span`,{class:`soft small-text`,children:A(`search.rejected`)})]})},e)),a.length>$&&n(`li`,{class:`empty`,children:A(`narrow`)})]})]})}
export{ce as Articles};