# Creates exports in the formats of the Nacos and Apollo consoles.
latchkey put exported/limits.json -f limits.json
latchkey export exported nacos_config_export.zip --for nacos
latchkey export exported apollo_config_export.zip --for apollo --as shop/PRO
